package ctl

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"
)

// JetStream is the part of a NATS server that keeps messages. Its API is made of messages, too: JSON, sent to subjects that begin with $JS.API.

type natsStream struct {
	Config struct {
		Name     string   `json:"name"`
		Subjects []string `json:"subjects"`
		Replicas int      `json:"num_replicas"`
	} `json:"config"`
	State struct {
		Messages uint64 `json:"messages"`
		First    uint64 `json:"first_seq"`
		Last     uint64 `json:"last_seq"`
	} `json:"state"`
	Cluster struct {
		Leader   string `json:"leader"`
		Replicas []struct {
			Name    string `json:"name"`
			Current bool   `json:"current"`
		} `json:"replicas"`
	} `json:"cluster"`
}

type natsConsumer struct {
	Stream  string `json:"stream_name"`
	Name    string `json:"name"`
	Settled struct {
		Sequence uint64 `json:"stream_seq"`
	} `json:"ack_floor"` // all messages up to this one are acknowledged
	Unacknowledged int    `json:"num_ack_pending"` // delivered, and not acknowledged yet
	Redelivered    int    `json:"num_redelivered"`
	Unread         uint64 `json:"num_pending"`
}

// ask JetStream, and decode its answer into result.
func (c *natsClient) ask(subject string, body, result any) error {
	text := ""
	if body != nil {
		encoded, err := json.Marshal(body)
		if err != nil {
			return err
		}
		text = string(encoded)
	}
	answer, err := c.request("$JS.API."+subject, text, natsPatience)
	if err != nil {
		return err
	}
	if answer.status == "503" {
		return failure{exitRefused, "JetStream does not answer. Was the server started with -js? In a cluster, a majority of the servers must be there."}
	}
	var told struct {
		Error *struct {
			Code        int    `json:"code"`
			Kind        int    `json:"err_code"`
			Description string `json:"description"`
		} `json:"error"`
	}
	if err := json.Unmarshal(answer.text, &told); err != nil {
		return failure{exitNoAnswer, "the server answers, but not as JetStream does: " + err.Error()}
	}
	if told.Error != nil {
		status := exitRefused
		const nameInUse, tooFewServers = 10058, 10005
		if told.Error.Code == 404 || told.Error.Kind == nameInUse {
			status = exitNo
		} else if told.Error.Code == 400 && told.Error.Kind != tooFewServers { // those may still be starting
			status = exitUsage
		}
		return failure{status, "JetStream says: " + told.Error.Description}
	}
	return json.Unmarshal(answer.text, result)
}

func (c *natsClient) streams() ([]natsStream, error) {
	var list struct{ Streams []natsStream }
	err := c.ask("STREAM.LIST", nil, &list)
	return list.Streams, err
}

func (c *natsClient) consumers(stream string) ([]natsConsumer, error) {
	var list struct{ Consumers []natsConsumer }
	err := c.ask("CONSUMER.LIST."+stream, nil, &list)
	return list.Consumers, err
}

// natsDelivery is a message that a stream hands to a consumer.
type natsDelivery struct {
	Subject  string `json:"subject"`
	Sequence string `json:"sequence"`  // its number in the stream
	Times    string `json:"delivered"` // how often it was delivered, this time included
	Text     string `json:"text"`
	reply    string
}

// pull the next message for a consumer. It is nil if none comes in time.
func (c *natsClient) pull(stream, consumer string, wait time.Duration) (*natsDelivery, error) {
	order, _ := json.Marshal(map[string]int64{"batch": 1, "expires": wait.Nanoseconds()})
	message, err := c.request(fmt.Sprintf("$JS.API.CONSUMER.MSG.NEXT.%s.%s", stream, consumer), string(order), wait+natsPatience)
	switch {
	case err != nil:
		return nil, err
	case message.status == "404" || message.status == "408":
		return nil, nil
	case message.status != "":
		return nil, failure{exitRefused, fmt.Sprintf("JetStream cannot deliver from %s now (status %s).", stream, message.status)}
	}
	// The address for the acknowledgement tells the rest: $JS.ACK.stream.consumer.times.sequence.…
	// With a domain, two more words stand before the stream.
	words := strings.Split(message.reply, ".")
	if len(words) > 9 {
		words = words[2:]
	}
	if len(words) < 6 {
		return nil, failure{exitNoAnswer, "the server answers, but not as JetStream does: " + message.reply}
	}
	return &natsDelivery{Subject: message.subject, Sequence: words[5], Times: words[4], Text: string(message.text), reply: message.reply}, nil
}

// acknowledge a message, so that it is not delivered again. It is a request: when it returns, the server has noted it.
func (c *natsClient) acknowledge(delivery *natsDelivery) error {
	_, err := c.request(delivery.reply, "+ACK", natsPatience)
	return err
}
