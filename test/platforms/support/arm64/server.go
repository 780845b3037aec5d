// Accepts connections, and logs how far its wall clock has moved against its monotonic clock.
package main

import (
	"net"
	"time"
)

func main() {
	start := time.Now()
	listener, err := net.Listen("tcp", ":8080")
	if err != nil {
		panic(err)
	}
	go func() {
		for range time.Tick(200 * time.Millisecond) {
			now := time.Now()
			println("offset", (now.Round(0).Sub(start) - now.Sub(start)).Milliseconds())
		}
	}()
	for {
		if connection, err := listener.Accept(); err == nil {
			connection.Close()
		}
	}
}
