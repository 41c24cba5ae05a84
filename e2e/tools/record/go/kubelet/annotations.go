package main

// The Pod annotations that script the runtime; src/engine/runtime/fakes.ts reads the same ones.
// C is a container's name, and C.N applies to its restart N only.
//
//	fake/pull     1.5s | fail | 0.3s,fail=TEXT,times=2   how long a pull takes, or how often it fails
//	fake/sandbox  0.4s | fail=TEXT,times=2
//	fake/start.C  0.4s | fail=TEXT
//	fake/run.C    after=2s,code=1,reason=OOMKilled,msg=TEXT,log=TEXT,term=ignore|die|DELAY:CODE
//	              "|" separates attempts, and the last one repeats
//	fake/http.C   200 for=20s; 500 delay=3s | refuse     counted from the container's start
//	fake/exec.C   1 for=10s; 0 delay=3s                  the exit code of a command in the container

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

type settings map[string]string

// settingsOf parses "0.4s,fail=text,times=2". A first word without "=" is the delay.
func settingsOf(text string) settings {
	s := settings{}
	for i, part := range strings.Split(text, ",") {
		key, value, hasValue := strings.Cut(part, "=")
		if !hasValue && i == 0 && key != "fail" {
			key, value = "delay", key
		}
		s[strings.TrimSpace(key)] = value
	}
	return s
}

func (s settings) duration(key string, otherwise time.Duration) time.Duration {
	if d, err := time.ParseDuration(s[key]); err == nil {
		return d
	}
	return otherwise
}

func number(text string) int {
	n, _ := strconv.Atoi(text)
	return n
}

// fails counts a try of the call named by key, and returns whether it is to fail.
func (r *runtime) fails(key string, s settings) bool {
	if _, scripted := s["fail"]; !scripted {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.failures[key]++
	return s["times"] == "" || r.failures[key] <= number(s["times"])
}

// phaseOf returns the entry of a schedule "200 for=20s; 500 delay=1s" that is in force after a time.
func phaseOf(schedule string, after time.Duration) (value int, delay time.Duration) {
	for _, entry := range strings.Split(schedule, ";") {
		words := strings.Fields(entry)
		if len(words) == 0 {
			continue
		}
		s := settingsOf(strings.Join(words[1:], ","))
		value, delay = number(words[0]), s.duration("delay", 0)
		if after -= s.duration("for", after+1); after < 0 {
			break
		}
	}
	return value, delay
}

func (c *container) annotation(what string) string {
	name := fmt.Sprintf("fake/%s.%s", what, c.config.Metadata.Name)
	if text, ok := c.annotations[fmt.Sprintf("%s.%d", name, c.config.Metadata.Attempt)]; ok {
		return text
	}
	return c.annotations[name]
}
