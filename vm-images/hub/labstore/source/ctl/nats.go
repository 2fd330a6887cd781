package ctl

import (
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"
	"time"
)

var natsCommands = command{"nats", "COMMAND", "subjects, streams and consumers of a NATS server", func(arguments []string, out io.Writer) error {
	return family("nats", []command{
		{"status", "[--json]", "the server, its streams and their consumers", runNATSStatus},
		{"pub", "SUBJECT [TEXT…] [--count N [--name NAME]] [--no-ack] [--json]", "publish messages, and say whether a stream has kept them", runNATSPub},
		{"sub", "SUBJECT [--count N] [--json]", "print messages while they are published: those before are gone", runNATSSub},
		{"stream", "add|info NAME", "create a stream, or look at it", func(arguments []string, out io.Writer) error {
			return family("nats stream", []command{
				{"add", "NAME --subjects a,b.> [--replicas 3]", "create a stream that keeps what is published to these subjects", runNATSStreamAdd},
				{"info", "NAME [--json]", "what a stream keeps, and where its copies are", runNATSStreamInfo},
			}, arguments, out)
		}},
		{"consume", "STREAM [--consumer NAME] [--count N] [--wait 2s] [--no-ack] [--ack-wait 30s] [--json]", "take messages from a stream and acknowledge them", runNATSConsume},
	}, arguments, out)
}}

// serverFlag is --server. It returns a function that connects, to be used when the flags are parsed.
func serverFlag(flags *flag.FlagSet) func() (*natsClient, error) {
	server := flags.String("server", cmp.Or(os.Getenv("NATS_URL"), "nats:4222"), "")
	return func() (*natsClient, error) { return dialNATS(*server) }
}

// subjectOf checks a subject: a space in it would end it, and the rest would mean something else.
func subjectOf(words []string, err error) (string, []string, error) {
	if err == nil && (words[0] == "" || strings.ContainsAny(words[0], " \t\r\n")) {
		err = failure{exitUsage, fmt.Sprintf("%q is not a subject: words with dots between them, as in orders.new", words[0])}
	}
	if err != nil {
		return "", nil, err
	}
	return words[0], words[1:], nil
}

func runNATSPub(arguments []string, out io.Writer) error {
	host, _ := os.Hostname()
	flags := newFlags("nats pub")
	connect, asJSON, noAck := serverFlag(flags), flags.Bool("json", false, ""), flags.Bool("no-ack", false, "")
	count, name := flags.Int("count", 0, ""), flags.String("name", host, "")
	subject, words, err := subjectOf(parse(flags, arguments, 1, -1))
	if err != nil {
		return err
	}
	client, err := connect()
	if err != nil {
		return err
	}
	defer client.close()
	var result struct {
		Sent   int    `json:"sent"`
		Kept   int    `json:"acknowledged"`
		Stream string `json:"stream"`
		Last   uint64 `json:"sequence"` // the number that the stream gave to the last message
	}
	next := source(words, *count, *name)
	for text, more := next(); more; text, more = next() {
		result.Sent++
		if *noAck {
			if err := client.publish(subject, text); err != nil {
				return client.explain(err)
			}
			continue
		}
		answer, err := client.request(subject, text, natsPatience)
		if err != nil {
			return err
		}
		var note struct {
			Stream   string
			Sequence uint64 `json:"seq"`
		}
		if json.Unmarshal(answer.text, &note) == nil && note.Sequence > 0 { // a refusal names the stream, too
			result.Kept, result.Stream, result.Last = result.Kept+1, note.Stream, note.Sequence
		}
	}
	if err := client.flush(); err != nil {
		return err
	}
	switch {
	case *asJSON:
		err = printJSON(out, result)
	case *noAck:
		fmt.Fprintf(out, "sent %d, and did not ask whether a stream has kept them\n", result.Sent)
	case result.Kept > 0:
		fmt.Fprintf(out, "sent %d, acknowledged %d; the last one is number %d of %s\n", result.Sent, result.Kept, result.Last, result.Stream)
	}
	if err == nil && !*noAck && result.Kept < result.Sent {
		err = failure{exitNo, fmt.Sprintf("no stream acknowledged %d of %d messages: only those who listen now can have them", result.Sent-result.Kept, result.Sent)}
	}
	return err
}

func runNATSSub(arguments []string, out io.Writer) error {
	flags := newFlags("nats sub")
	connect, count, asJSON := serverFlag(flags), flags.Int("count", 0, ""), flags.Bool("json", false, "")
	subject, _, err := subjectOf(parse(flags, arguments, 1, 1))
	if err != nil {
		return err
	}
	client, err := connect()
	if err != nil {
		return err
	}
	defer client.close()
	if err := client.subscribe(subject); err != nil {
		return client.explain(err)
	}
	if err := client.flush(); err != nil {
		return err
	}
	fmt.Fprintf(os.Stderr, "listening to %s\n", subject)
	client.waitFor(0)
	for received := 0; *count == 0 || received < *count; received++ {
		message, err := client.next()
		if err != nil {
			return err
		}
		if *asJSON {
			printLine(out, map[string]string{"subject": message.subject, "text": string(message.text)})
		} else {
			fmt.Fprintf(out, "%s\t%s\n", message.subject, message.text)
		}
	}
	return nil
}

func runNATSStreamAdd(arguments []string, out io.Writer) error {
	flags := newFlags("nats stream add")
	connect, subjects, replicas := serverFlag(flags), flags.String("subjects", "", ""), flags.Int("replicas", 1, "")
	names, err := parse(flags, arguments, 1, 1)
	if err != nil {
		return err
	}
	client, err := connect()
	if err != nil {
		return err
	}
	defer client.close()
	var stream natsStream
	err = client.ask("STREAM.CREATE."+names[0], map[string]any{
		"name": names[0], "subjects": strings.Split(cmp.Or(*subjects, names[0]), ","), "num_replicas": *replicas,
		"storage": "file", "retention": "limits",
	}, &stream)
	if err != nil {
		return err
	}
	fmt.Fprintf(out, "%s keeps %s\n", stream.Config.Name, strings.Join(stream.Config.Subjects, ", "))
	return nil
}

func runNATSStreamInfo(arguments []string, out io.Writer) error {
	flags := newFlags("nats stream info")
	connect, asJSON := serverFlag(flags), flags.Bool("json", false, "")
	names, err := parse(flags, arguments, 1, 1)
	if err != nil {
		return err
	}
	client, err := connect()
	if err != nil {
		return err
	}
	defer client.close()
	var stream natsStream
	if err := client.ask("STREAM.INFO."+names[0], nil, &stream); err != nil {
		return err
	}
	if stream.Config.Replicas > 1 && stream.Cluster.Leader == "" {
		return failure{exitRefused, names[0] + " has no leader now. It takes more than half of its servers to elect one."}
	}
	if *asJSON {
		return printJSON(out, stream)
	}
	return printStreams(out, []natsStream{stream})
}

func printStreams(out io.Writer, streams []natsStream) error {
	table := newTable(out)
	fmt.Fprintln(table, "STREAM\tSUBJECTS\tMESSAGES\tNUMBERS\tLEADER\tIN SYNC")
	for _, stream := range streams {
		var inSync []string
		if stream.Cluster.Leader != "" {
			inSync = append(inSync, stream.Cluster.Leader)
		}
		for _, replica := range stream.Cluster.Replicas {
			if replica.Current {
				inSync = append(inSync, replica.Name)
			}
		}
		fmt.Fprintf(table, "%s\t%s\t%d\t%d to %d\t%s\t%s\n", stream.Config.Name, strings.Join(stream.Config.Subjects, ", "),
			stream.State.Messages, stream.State.First, stream.State.Last, cmp.Or(stream.Cluster.Leader, "-"), orDash(inSync))
	}
	return table.Flush()
}

func runNATSStatus(arguments []string, out io.Writer) error {
	flags := newFlags("nats status")
	connect, asJSON := serverFlag(flags), flags.Bool("json", false, "")
	if _, err := parse(flags, arguments, 0, 0); err != nil {
		return err
	}
	client, err := connect()
	if err != nil {
		return err
	}
	defer client.close()
	all := struct {
		Server    natsInfo       `json:"server"`
		Streams   []natsStream   `json:"streams"`
		Consumers []natsConsumer `json:"consumers"`
	}{client.info, []natsStream{}, []natsConsumer{}}
	if client.info.JetStream {
		streams, err := client.streams()
		if err != nil {
			return err
		}
		all.Streams = append(all.Streams, streams...)
		for _, stream := range streams {
			consumers, err := client.consumers(stream.Config.Name)
			if err != nil {
				return err
			}
			all.Consumers = append(all.Consumers, consumers...)
		}
	}
	if *asJSON {
		return printJSON(out, all)
	}
	keeps := "keeps no messages: start it with -js for JetStream"
	if client.info.JetStream {
		keeps = "keeps messages (JetStream)"
	}
	fmt.Fprintf(out, "nats-server %s %s\n", client.info.Version, keeps)
	if len(all.Streams) > 0 {
		fmt.Fprintln(out)
		if err := printStreams(out, all.Streams); err != nil {
			return err
		}
	}
	if len(all.Consumers) == 0 {
		return nil
	}
	table := newTable(out)
	fmt.Fprintln(table, "\nCONSUMER\tSTREAM\tACKNOWLEDGED TO\tWITHOUT ACKNOWLEDGEMENT\tUNREAD")
	for _, consumer := range all.Consumers {
		fmt.Fprintf(table, "%s\t%s\t%d\t%d\t%d\n", consumer.Name, consumer.Stream, consumer.Settled.Sequence, consumer.Unacknowledged, consumer.Unread)
	}
	return table.Flush()
}

func runNATSConsume(arguments []string, out io.Writer) error {
	flags := newFlags("nats consume")
	connect, asJSON, noAck := serverFlag(flags), flags.Bool("json", false, ""), flags.Bool("no-ack", false, "")
	consumer, count := flags.String("consumer", "readers", ""), flags.Int("count", 0, "")
	wait, ackWait := flags.Duration("wait", 2*time.Second, ""), flags.Duration("ack-wait", 30*time.Second, "")
	streams, err := parse(flags, arguments, 1, 1)
	if err != nil {
		return err
	}
	client, err := connect()
	if err != nil {
		return err
	}
	defer client.close()
	// The server keeps the consumer, and so what it has acknowledged. If it exists, this only sets how long an acknowledgement may take.
	err = client.ask(fmt.Sprintf("CONSUMER.DURABLE.CREATE.%s.%s", streams[0], *consumer), map[string]any{
		"stream_name": streams[0],
		"config":      map[string]any{"durable_name": *consumer, "ack_policy": "explicit", "deliver_policy": "all", "ack_wait": ackWait.Nanoseconds()},
	}, &natsConsumer{})
	if err != nil {
		return err
	}
	for received := 0; *count == 0 || received < *count; received++ {
		delivery, err := client.pull(streams[0], *consumer, *wait)
		switch {
		case err != nil:
			return err
		case delivery == nil && received < *count:
			return failure{exitNo, fmt.Sprintf("only %d of %d messages were there", received, *count)}
		case delivery == nil:
			return nil
		}
		if *asJSON {
			printLine(out, delivery)
		} else {
			again := ""
			if delivery.Times != "1" {
				again = fmt.Sprintf("\t(delivery %s)", delivery.Times)
			}
			fmt.Fprintf(out, "%s\t%s\t%s%s\n", delivery.Sequence, delivery.Subject, delivery.Text, again)
		}
		if *noAck {
			continue
		}
		if err := client.acknowledge(delivery); err != nil {
			return err
		}
	}
	return nil
}
