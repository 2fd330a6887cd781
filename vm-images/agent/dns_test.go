package main

import (
	"fmt"
	"math/rand"
	"net/netip"
	"testing"

	"golang.org/x/net/dns/dnsmessage"
)

var names = &nameServer{exists: func(name string) bool { return name != "missing.example" }}

func query(t *testing.T, name string, kind dnsmessage.Type) []byte {
	t.Helper()
	message := dnsmessage.Message{Header: dnsmessage.Header{ID: 7, RecursionDesired: true}, Questions: []dnsmessage.Question{{Name: dnsmessage.MustNewName(name), Type: kind, Class: dnsmessage.ClassINET}}}
	packed, err := message.Pack()
	if err != nil {
		t.Fatal(err)
	}
	return packed
}

func TestNames(t *testing.T) {
	for _, c := range []struct {
		name    string
		kind    dnsmessage.Type
		code    dnsmessage.RCode
		answers int
	}{
		{"python.lab.", dnsmessage.TypeA, dnsmessage.RCodeSuccess, 1},
		{"Registry-1.Docker.IO.", dnsmessage.TypeA, dnsmessage.RCodeSuccess, 1},
		{"python.lab.", dnsmessage.TypeAAAA, dnsmessage.RCodeSuccess, 0},
		{"python.lab.", dnsmessage.TypeMX, dnsmessage.RCodeSuccess, 0},
		{"missing.example.", dnsmessage.TypeA, dnsmessage.RCodeNameError, 0},
		{"web.", dnsmessage.TypeA, dnsmessage.RCodeNameError, 0},
		{"localhost.", dnsmessage.TypeA, dnsmessage.RCodeNameError, 0},
		{"x.localhost.", dnsmessage.TypeA, dnsmessage.RCodeNameError, 0},
		{"2.0.18.198.in-addr.arpa.", dnsmessage.TypePTR, dnsmessage.RCodeNameError, 0},
		{".", dnsmessage.TypeNS, dnsmessage.RCodeNameError, 0},
	} {
		var answer dnsmessage.Message
		if err := answer.Unpack(names.answerQuery(query(t, c.name, c.kind))); err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
		if answer.ID != 7 || !answer.Response || answer.RCode != c.code || len(answer.Answers) != c.answers || len(answer.Questions) != 1 {
			t.Errorf("%s %v: %+v", c.name, c.kind, answer)
		}
		if c.answers == 1 {
			wanted := map[string]string{"python.lab.": "198.18.0.2", "Registry-1.Docker.IO.": "registry-1.docker.io"}[c.name]
			if a, ok := answer.Answers[0].Body.(*dnsmessage.AResource); !ok || book.hostAt(netip.AddrFrom4(a.A)) != wanted {
				t.Errorf("%s: %+v", c.name, answer.Answers[0])
			}
		}
	}
}

func TestRubbishQueries(t *testing.T) {
	random := rand.New(rand.NewSource(1))
	good := query(t, "python.lab.", dnsmessage.TypeA)
	for i := 0; i < 5000; i++ {
		bad := append([]byte{}, good[:random.Intn(len(good)+1)]...)
		for n := 0; n < 3 && len(bad) > 0; n++ {
			bad[random.Intn(len(bad))] = byte(random.Intn(256))
		}
		names.answerQuery(bad)
	}
}

func TestTheOldestNameLosesItsAddress(t *testing.T) {
	book := newAddressBook()
	first := book.addressOf("first.example")
	for i := range 4093 {
		if address := book.addressOf(fmt.Sprint(i, ".example")); address == first || !namedRange.Contains(address) {
			t.Fatalf("name %d has %v", i, address)
		}
	}
	if book.addressOf("first.example") != first || book.addressOf("late.example") != first {
		t.Error("the range is not used in a circle")
	}
	if book.hostAt(first) != "late.example" || book.addressOf("first.example") == first {
		t.Error("two names share an address")
	}
}
