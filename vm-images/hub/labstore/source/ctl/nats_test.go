package ctl

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"strings"
	"testing"
)

// natsServer speaks the protocol of NATS with one client after the other. answer returns what comes back for a request: a status such as
// "503", or a text.
func natsServer(t *testing.T, answer func(subject, text string) (status, reply, body string)) {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { listener.Close() })
	t.Setenv("NATS_URL", "nats://"+listener.Addr().String())
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			serveNATS(conn, answer)
			conn.Close()
		}
	}()
}

func serveNATS(conn net.Conn, answer func(subject, text string) (status, reply, body string)) {
	in := bufio.NewReader(conn)
	fmt.Fprint(conn, "INFO {\"server_name\":\"n1\",\"version\":\"2.10.27\",\"jetstream\":true}\r\n")
	subscription := ""
	for {
		line, err := in.ReadString('\n')
		if err != nil {
			return
		}
		switch words := strings.Fields(line); words[0] {
		case "PING":
			fmt.Fprint(conn, "PONG\r\n")
		case "SUB":
			subscription = words[2]
			if !strings.HasPrefix(words[1], "_INBOX.") { // what is published right after somebody subscribed
				fmt.Fprintf(conn, "MSG orders.new %s 5\r\nfirst\r\nPING\r\nMSG orders.new %s 4\r\nPONG\r\n", subscription, subscription)
			}
		case "PUB":
			var size int
			fmt.Sscan(words[len(words)-1], &size)
			text := make([]byte, size+2)
			if _, err := io.ReadFull(in, text); err != nil {
				return
			}
			if len(words) < 4 {
				continue // nobody waits for an answer
			}
			status, reply, body := answer(words[1], string(text[:size]))
			headers := ""
			if status != "" {
				headers = "NATS/1.0 " + status + "\r\n\r\n"
			}
			fmt.Fprintf(conn, "PING\r\nHMSG %s %s %s %d %d\r\n%s%s\r\n", words[2], subscription, reply, len(headers), len(headers)+len(body), headers, body)
		}
	}
}

func TestNATSPubSaysWhetherAStreamHasTheMessage(t *testing.T) {
	natsServer(t, func(subject, text string) (string, string, string) {
		if subject == "orders.new" && text == "a cup" {
			return "", "", `{"stream":"ORDERS","seq":17}`
		}
		return "503", "", ""
	})
	if out := labctl(t, 0, "nats", "pub", "orders.new", "a cup"); !strings.Contains(out, "number 17 of ORDERS") {
		t.Error(out)
	}
	labctl(t, exitNo, "nats", "pub", "elsewhere", "a cup")
	labctl(t, 0, "nats", "pub", "elsewhere", "a cup", "--no-ack")
	labctl(t, exitUsage, "nats", "pub", "two words", "a cup")
}

func TestNATSSubPrintsEveryMessageAlsoOneThatLooksLikeTheProtocol(t *testing.T) {
	natsServer(t, nil)
	if out := labctl(t, 0, "nats", "sub", "orders.*", "--count", "2"); out != "orders.new\tfirst\norders.new\tPONG\n" {
		t.Errorf("%q", out)
	}
}

func TestNATSConsumeAcknowledgesWhatItPrints(t *testing.T) {
	var acknowledged []string
	next := 0
	natsServer(t, func(subject, text string) (string, string, string) {
		switch {
		case strings.HasPrefix(subject, "$JS.API.CONSUMER.DURABLE.CREATE.ORDERS.c"):
			return "", "", "{}"
		case subject == "$JS.API.CONSUMER.MSG.NEXT.ORDERS.c" && next < 2:
			next++
			return "", fmt.Sprintf("$JS.ACK.ORDERS.c.2.%d.9.1700000000.0", next), fmt.Sprintf("order %d", next)
		case strings.HasPrefix(subject, "$JS.ACK.") && text == "+ACK":
			acknowledged = append(acknowledged, strings.Split(subject, ".")[5])
			return "", "", ""
		}
		return "408 Request Timeout", "", ""
	})
	if out := labctl(t, 0, "nats", "consume", "ORDERS", "--consumer", "c", "--count", "1", "--no-ack"); !strings.Contains(out, "order 1\t(delivery 2)") || len(acknowledged) > 0 {
		t.Errorf("%s%v", out, acknowledged)
	}
	labctl(t, exitNo, "nats", "consume", "ORDERS", "--consumer", "c", "--count", "5")
	if fmt.Sprint(acknowledged) != "[2]" {
		t.Error(acknowledged)
	}
}

func TestNATSTellsNoFromRefusedFromSilent(t *testing.T) {
	natsServer(t, func(subject, _ string) (string, string, string) {
		switch subject {
		case "$JS.API.STREAM.INFO.NONE":
			return "", "", `{"error":{"code":404,"err_code":10059,"description":"stream not found"}}`
		case "$JS.API.STREAM.CREATE.BIG":
			return "", "", `{"error":{"code":500,"err_code":10074,"description":"replicas > 1 not supported in non-clustered mode"}}`
		}
		return "503", "", ""
	})
	labctl(t, exitNo, "nats", "stream", "info", "NONE")
	labctl(t, exitRefused, "nats", "stream", "add", "BIG", "--replicas", "3")
	labctl(t, exitRefused, "nats", "status") // JetStream has no leader
	labctl(t, exitNoAnswer, "nats", "status", "--server", "127.0.0.1:1")
}

func TestNATSClusterThatIsNotReadyRefuses(t *testing.T) {
	natsServer(t, func(subject, _ string) (string, string, string) {
		switch subject {
		case "$JS.API.STREAM.CREATE.ORDERS":
			return "", "", `{"error":{"code":400,"err_code":10005,"description":"no suitable peers for placement"}}`
		case "$JS.API.STREAM.INFO.ORDERS":
			return "", "", `{"config":{"name":"ORDERS","num_replicas":3},"cluster":{"name":"flowers"}}`
		}
		return "", "", `{"error":{"code":503,"err_code":10023,"description":"insufficient resources"},"stream":"ORDERS","seq":0}`
	})
	labctl(t, exitRefused, "nats", "stream", "add", "ORDERS", "--replicas", "3")
	labctl(t, exitRefused, "nats", "stream", "info", "ORDERS")
	labctl(t, exitNo, "nats", "pub", "orders.new", "a cup")
}
