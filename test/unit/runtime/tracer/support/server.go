// The Go counterpart of server.c. Its garbage collections preempt goroutines with SIGURG.
package main

import (
	"os"
	"runtime"
	"sync"
	"sync/atomic"
	"syscall"
)

var (
	lock                      sync.Mutex
	workers                   sync.WaitGroup
	total, deposits, stopping int64
)

//go:noinline
func deposit() {
	lock.Lock()
	total += 55
	lock.Unlock()
	atomic.AddInt64(&deposits, 1)
}

func spawnChild() {
	child, _ := os.StartProcess("/bin/true", []string{"true"}, &os.ProcAttr{})
	if state, _ := child.Wait(); !state.Success() {
		panic(state)
	}
}

func repeat(work func()) {
	defer workers.Done()
	for atomic.LoadInt64(&stopping) == 0 {
		work()
	}
}

func main() {
	for line := make([]byte, 32); ; os.Stdout.WriteString("ok\n") {
		length, err := os.Stdin.Read(line)
		if err != nil {
			return
		}
		switch string(line[:length-1]) {
		case "listen":
			listener, _ := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
			syscall.Bind(listener, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}})
			syscall.Listen(listener, 1)
		case "deposit":
			deposit()
		case "start":
			for _, work := range []func(){deposit, deposit, runtime.GC, spawnChild} {
				workers.Add(1)
				go repeat(work)
			}
		case "stop":
			atomic.StoreInt64(&stopping, 1)
			workers.Wait()
			if total != 55*deposits {
				panic("lost a deposit")
			}
		}
	}
}
