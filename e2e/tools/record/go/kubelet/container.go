package main

// A container from its start to its exit.

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	cri "k8s.io/cri-api/pkg/apis/runtime/v1"
)

type exit struct {
	code            int
	reason, message string
}

type container struct {
	*process
	id, image, logPath string
	sandbox            *sandbox
	config             *cri.ContainerConfig
	// annotations are the Pod's, when the container was created.
	annotations map[string]string
	// files has the contents of the files that its processes wrote, by path.
	files sync.Map
	ended chan struct{}
	// lacksPort is set before it runs: another container of the Pod has its image's port.
	lacksPort bool

	// The runtime's mutex guards these.
	state                      cri.ContainerState
	created, started, finished int64
	resources                  *cri.LinuxContainerResources
	exit                       exit
}

func newContainer(s *sandbox, config *cri.ContainerConfig, annotations map[string]string) *container {
	c := &container{
		id: newID(), sandbox: s, config: config, annotations: annotations, ended: make(chan struct{}),
		image:   fullName(cmp.Or(config.Image.UserSpecifiedImage, config.Image.Image)),
		logPath: filepath.Join(s.config.LogDirectory, config.LogPath),
		state:   cri.ContainerState_CONTAINER_CREATED, created: time.Now().UnixNano(),
		resources: config.GetLinux().GetResources(),
	}
	c.process = newProcess(c, c.log)
	return c
}

func (c *container) age() time.Duration { return time.Since(time.Unix(0, c.started)) }

// argv is the container's command. Arguments alone replace the image's command if they name a program.
func (c *container) argv() []string {
	command, args := c.config.Command, c.config.Args
	if len(command) > 0 || len(args) > 0 && missing(args[0]) == "" {
		return slices.Concat(command, args)
	}
	return []string{cmp.Or(registry[repository(c.image)].program, "sh")}
}

func (c *container) variable(name string) string {
	for _, e := range c.config.Envs {
		if e.Key == name {
			return string(e.Value)
		}
	}
	return ""
}

func (c *container) log(stream, line string) {
	if f, err := os.OpenFile(c.logPath, os.O_APPEND|os.O_WRONLY, 0); err == nil {
		defer f.Close()
		fmt.Fprintf(f, "%s %s F %s\n", time.Now().UTC().Format(time.RFC3339Nano), stream, line)
	}
}

// writeFile writes through to the node only for the termination log, which the kubelet reads.
func (c *container) writeFile(path, text string) {
	c.files.Store(path, text)
	for _, m := range c.config.Mounts {
		if m.ContainerPath == path && path == terminationLog {
			_ = os.WriteFile(m.HostPath, []byte(text), 0o644)
		}
	}
}

const terminationLog = "/dev/termination-log"

// run returns when the container has ended.
func (c *container) run() (e exit) {
	if script := c.annotation("run"); script != "" {
		attempts := strings.Split(script, "|")
		e = c.runScripted(settingsOf(attempts[min(int(c.config.Metadata.Attempt), len(attempts)-1)]))
	} else {
		e.code = c.exec(c.argv())
	}
	if e.code == 0 {
		e.reason = cmp.Or(e.reason, "Completed")
	}
	e.reason = cmp.Or(e.reason, "Error")
	return e
}

func (c *container) runScripted(s settings) exit {
	if s["log"] != "" {
		c.log("stdout", s["log"])
	}
	var over <-chan time.Time
	if s["after"] != "" {
		over = time.After(s.duration("after", 0))
	}
	terminated := c.terminated
	if s["term"] == "ignore" {
		terminated = nil
	}
	select {
	case <-over:
		if s["msg"] != "" {
			c.writeFile(terminationLog, s["msg"])
		}
		return exit{code: number(s["code"]), reason: s["reason"]}
	case <-c.killed:
		return exit{code: killed}
	case <-terminated:
	}
	reaction := cmp.Or(strings.Replace(s["term"], "die", "0s:143", 1), "30ms:0")
	delay, code, _ := strings.Cut(reaction, ":")
	return exit{code: c.endAfter(settingsOf(delay).duration("delay", 0), number(code))}
}
