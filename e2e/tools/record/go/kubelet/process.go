package main

// The programs that a container can run. Nothing is executed on the host.

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"sync"
	"time"
)

// killed is the exit code after SIGKILL.
const killed = 137

type process struct {
	owner              *container
	print              func(stream, line string)
	terminated, killed chan struct{}
	terminate, kill    func()
}

func newProcess(owner *container, print func(stream, line string)) *process {
	p := &process{owner: owner, print: print, terminated: make(chan struct{}), killed: make(chan struct{})}
	p.terminate = sync.OnceFunc(func() { close(p.terminated) })
	p.kill = sync.OnceFunc(func() { close(p.killed) })
	return p
}

// endAfter waits, and returns the code unless the process is killed first.
func (p *process) endAfter(d time.Duration, code int) int {
	select {
	case <-time.After(d):
		return code
	case <-p.killed:
		return killed
	}
}

// server is how a program that runs until SIGTERM ends.
type server struct {
	delay time.Duration
	code  int
}

var servers = map[string]server{
	"nginx":        {50 * time.Millisecond, 0},
	"httpd":        {50 * time.Millisecond, 0},
	"redis-server": {50 * time.Millisecond, 0},
	"agnhost":      {0, 2},
	"pause":        {50 * time.Millisecond, 0},
	"memcached":    {0, 143},
}

// bindsFor is how long a server tries to open a port that is taken, before it exits.
var bindsFor = map[string]time.Duration{"nginx": 2500 * time.Millisecond}

func isServer(program string) bool {
	_, ok := servers[path.Base(program)]
	return ok
}

// tools ignore SIGTERM, as they do when they are a container's first process.
var tools = []string{"sh", "bash", "sleep", "echo", "date", "true", "false", "cat", "touch", "rm", "test", "["}

// missing returns runc's message for a program that does not exist, and "" for the others.
func missing(program string) string {
	switch {
	case isServer(program) || slices.Contains(tools, path.Base(program)):
		return ""
	case strings.HasPrefix(program, "/"):
		return fmt.Sprintf("exec: %q: stat %s: no such file or directory", program, program)
	}
	return fmt.Sprintf("exec: %q: executable file not found in $PATH", program)
}

// exec runs a program to its end and returns its exit code.
func (p *process) exec(argv []string) int {
	return p.execTo(argv, func(line string) { p.print("stdout", line) })
}

func (p *process) execTo(argv []string, say func(line string)) int {
	program, args := path.Base(argv[0]), argv[1:]
	last, files := argv[len(argv)-1], &p.owner.files
	if s, ok := servers[program]; ok {
		if p.owner.lacksPort {
			return p.endAfter(bindsFor[program], 1)
		}
		select {
		case <-p.terminated:
			return p.endAfter(s.delay, s.code)
		case <-p.killed:
			return killed
		}
	}
	switch program {
	case "sh", "bash":
		if len(args) > 1 && args[0] == "-c" {
			return p.runScript(args[1])
		}
	case "sleep":
		seconds := strings.TrimSuffix(last, "s") + "s"
		return p.endAfter(settingsOf(seconds).duration("delay", 1000*time.Hour), 0)
	case "echo":
		say(strings.Join(args, " "))
	case "date":
		say(time.Now().UTC().Format(time.UnixDate))
	case "true":
	case "false":
		return 1
	case "touch":
		files.LoadOrStore(last, "")
	case "rm":
		files.Delete(last)
	case "cat":
		text, ok := files.Load(last)
		if !ok {
			p.print("stderr", fmt.Sprintf("cat: can't open '%s': No such file or directory", last))
			return 1
		}
		for line := range strings.Lines(text.(string)) {
			say(strings.TrimSuffix(line, "\n"))
		}
	case "test", "[":
		if len(args) < 3 || args[1] != "=" || args[0] != args[2] {
			return 1
		}
	default:
		p.print("stderr", "sh: "+argv[0]+": not found")
		return 127
	}
	return 0
}
