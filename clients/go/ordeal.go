// Ordeal client library for Go. Copy this file next to your client. Example:
//
//	package main
//
//	func main() {
//		Serve(func(c *Client) Operations {
//			return Operations{
//				"write": func(call Call) (any, error) {
//					return c.Request("PUT", "/kv/"+call.Key, map[string]any{"value": call.Value})
//				},
//			}
//		})
//	}
//
// Write one function for each operation of the workload, and return the result. Return a Fail if
// the operation definitely had no effect. A refused connection also counts as a failure, unless
// Request has already reached a server during the operation. Any other error is indeterminate.
// Printed output goes to stderr, because stdout carries the protocol.
//
// Standard library only, Go 1.18 or newer.
package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"os"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

// Fail reports that an operation definitely had no effect, and never will: Fail("precondition").
type Fail string

func (f Fail) Error() string { return string(f) }

type statusError struct {
	status int
	body   string
}

func (e statusError) Error() string { return fmt.Sprintf("status %d: %s", e.status, e.body) }

// Status returns the status code of an HTTP error response, or 0 for nil and any other error.
func Status(err error) int {
	var answered statusError
	errors.As(err, &answered)
	return answered.status
}

// Address is the host and port number of one of a node's ports.
type Address struct {
	Host string
	Port int
}

// Client is one client of a run. Home is its preferred node.
type Client struct {
	Process  int
	Home     string
	Nodes    map[string]map[string]Address
	Workload string
	Options  map[string]any
	inbox    chan Call
	context  context.Context
}

// Call is one operation, with its key and its decoded JSON value if it has them.
type Call struct {
	Type, F, Key  string
	ID, TimeoutMs int
	Value         any
}

// Operations maps operation names to the client's functions.
type Operations map[string]func(Call) (any, error)

// Request sends an HTTP request to the client's node and returns the decoded JSON response. Pass a
// port name if the node has more than one port.
func (c *Client) Request(method, path string, body any, port ...string) (any, error) {
	var address Address
	for name, each := range c.Nodes[c.Home] {
		if len(port) == 0 || name == port[0] {
			address = each
		}
	}
	var text []byte
	if body != nil {
		text, _ = json.Marshal(body)
	}
	url := fmt.Sprintf("http://%s:%d%s", address.Host, address.Port, path)
	request, err := http.NewRequestWithContext(c.context, method, url, bytes.NewReader(text))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/json")
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	found, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode > 299 {
		err = statusError{response.StatusCode, string(found)}
	}
	if err != nil || len(found) == 0 {
		return nil, err
	}
	var answer any
	err = json.Unmarshal(found, &answer)
	return answer, err
}

var answers = os.Stdout
var turn sync.Mutex

// Serve performs operations until stdin closes. Clients run concurrently.
func Serve(open func(*Client) Operations) {
	os.Stdout = os.Stderr
	clients := map[int]*Client{}
	lines := bufio.NewReader(os.Stdin)
	for {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			return
		}
		message := struct {
			Client
			Call
		}{}
		if err := json.Unmarshal(line, &message); err != nil {
			panic(err)
		}
		client := clients[message.Process]
		switch message.Type {
		case "open":
			client = &message.Client
			client.inbox = make(chan Call, 1)
			clients[client.Process] = client
			go client.work(open)
			client.inbox <- message.Call
		case "close":
			close(client.inbox)
			delete(clients, message.Process)
		default:
			client.inbox <- message.Call
		}
	}
}

func (c *Client) work(open func(*Client) Operations) {
	operations := open(c)
	for call := range c.inbox {
		line, err := json.Marshal(answerOf(c.perform(operations, call)).to(call))
		if err != nil {
			panic(err)
		}
		turn.Lock()
		answers.Write(append(line, '\n'))
		turn.Unlock()
	}
}

func (c *Client) perform(operations Operations, call Call) (any, error) {
	if call.Type == "open" {
		return nil, nil
	}
	operation := operations[call.F]
	if operation == nil {
		return nil, Fail("not-offered")
	}
	timeout := time.Duration(call.TimeoutMs) * time.Millisecond
	limited, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	var connections int32
	c.context = httptrace.WithClientTrace(limited, &httptrace.ClientTrace{
		GotConn: func(httptrace.GotConnInfo) { atomic.AddInt32(&connections, 1) },
	})
	value, err := operation(call)
	if errors.Is(err, syscall.ECONNREFUSED) && atomic.LoadInt32(&connections) > 0 {
		// Not wrapped, so that it is indeterminate: the earlier request may have taken effect.
		err = fmt.Errorf("after an earlier request: %v", err)
	}
	return value, err
}

type answer map[string]any

func (a answer) to(call Call) answer {
	a["id"] = call.ID
	return a
}

func answerOf(value any, err error) answer {
	if err == nil {
		return answer{"type": "ok", "value": value}
	}
	kind, code := "info", "error"
	var fail Fail
	if errors.As(err, &fail) {
		kind, code = "fail", string(fail)
	} else if errors.Is(err, syscall.ECONNREFUSED) {
		// The connection was refused, so the request was never sent.
		kind, code = "fail", "refused"
	}
	return answer{"type": kind, "error": map[string]string{"code": code, "text": err.Error()}}
}
