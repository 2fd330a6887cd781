package main

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"io"
)

// A frame is its type (1 byte), its length (4 bytes, big endian) and its payload. The gateway's side is launcher/link.ts.
const (
	frameData = 0
	frameJSON = 1

	messageBytes = 64 << 10
)

var errProtocol = errors.New("the peer broke the protocol")

// readFrame returns the bytes of a data frame, or else fills message and returns nil.
func readFrame(from io.Reader, message any) ([]byte, error) {
	var header [5]byte
	if _, err := io.ReadFull(from, header[:]); err != nil {
		return nil, err
	}
	length := binary.BigEndian.Uint32(header[1:])
	if length == 0 || length > messageBytes {
		return nil, errProtocol
	}
	payload := make([]byte, length)
	if _, err := io.ReadFull(from, payload); err != nil || header[0] == frameData {
		return payload, err
	}
	return nil, json.Unmarshal(payload, message)
}

func frame(kind byte, payload []byte) []byte {
	return append(binary.BigEndian.AppendUint32([]byte{kind}, uint32(len(payload))), payload...)
}

type fields = map[string]any

func jsonFrame(message fields) []byte {
	payload, _ := json.Marshal(message) // only our own plain values
	return frame(frameJSON, payload)
}
