// Answers each connection with the time in Unix milliseconds.
package main

import (
	"fmt"
	"net"
	"time"
)

func main() {
	listener, err := net.Listen("tcp", ":8080")
	if err != nil {
		panic(err)
	}
	// A run without a clock hook observes these reads.
	go func() {
		for {
			time.Now()
			time.Sleep(100 * time.Millisecond)
		}
	}()
	for {
		if connection, err := listener.Accept(); err == nil {
			fmt.Fprint(connection, time.Now().UnixMilli())
			connection.Close()
		}
	}
}
