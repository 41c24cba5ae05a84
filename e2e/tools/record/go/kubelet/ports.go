package main

// The HTTP server of a container, for probes.

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strconv"
	"time"
)

// ports returns those that the container declares, and its image's unless it has its own command.
func (c *container) ports() (ports []int) {
	var declared []struct{ ContainerPort int }
	_ = json.Unmarshal([]byte(c.config.Annotations["io.kubernetes.container.ports"]), &declared)
	for _, p := range declared {
		ports = append(ports, p.ContainerPort)
	}
	own := registry[repository(c.image)].port
	if own != 0 && len(c.config.Command) == 0 && !slices.Contains(ports, own) {
		ports = append(ports, own)
	}
	return ports
}

// schedule returns the status codes over time, or "refuse".
func (c *container) schedule() string {
	switch script := c.annotation("http"); {
	case script != "":
		return script
	case repository(c.image) == agnhost && slices.Contains(c.config.Args, "liveness"):
		return "200 for=10s; 500"
	case isServer(c.argv()[0]):
		return "200"
	}
	return "refuse"
}

func (c *container) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	code, delay := phaseOf(c.schedule(), c.age())
	time.Sleep(delay)
	w.WriteHeader(cmp.Or(code, http.StatusOK))
	fmt.Fprint(w, http.StatusText(code))
	client, _, _ := net.SplitHostPort(r.RemoteAddr)
	now := time.Now().UTC().Format("02/Jan/2006:15:04:05 -0700")
	c.log("stdout", fmt.Sprintf(`%s - - [%s] "%s %s %s" %d`, client, now, r.Method, r.URL.Path, r.Proto, code))
}

// listen opens the container's ports, and returns the function that closes them.
func (c *container) listen(nodeIP string) func() {
	server := &http.Server{Handler: c}
	if c.schedule() != "refuse" {
		for _, port := range c.ports() {
			listener, err := net.Listen("tcp", net.JoinHostPort(cmp.Or(c.sandbox.ip, nodeIP), strconv.Itoa(port)))
			if err != nil {
				c.log("stderr", err.Error())
				c.lacksPort = c.lacksPort || port == registry[repository(c.image)].port
				continue
			}
			go server.Serve(listener)
		}
	}
	return func() { server.Close() }
}
