package main

// As much of sh as the cases use: commands separated by ";" or lines, $NAME, "> FILE", "exit", and
// "if …; then …; fi" without nesting. It has no quotes.

import (
	"os"
	"strings"
)

func (p *process) runScript(script string) (code int) {
	skipping := false
	for _, command := range strings.FieldsFunc(script, func(r rune) bool { return r == ';' || r == '\n' }) {
		words := strings.Fields(os.Expand(command, p.owner.variable))
		if len(words) > 0 && words[0] == "then" {
			words = words[1:]
		}
		switch n := len(words); {
		case n == 0:
		case words[0] == "fi":
			skipping = false
		case skipping:
		case words[0] == "if" && n > 1:
			skipping, code = p.exec(words[1:]) != 0, 0
		case words[0] == "exit":
			return number(words[n-1])
		case n > 2 && words[n-2] == ">":
			code = p.execTo(words[:n-2], func(line string) { p.owner.writeFile(words[n-1], line+"\n") })
		default:
			code = p.exec(words)
		}
		select {
		case <-p.killed:
			return killed
		default:
		}
	}
	return code
}
