package main

import (
	"regexp"
	"sort"
	"strings"
)

// canonical order of the text given to iptables-restore: lines without an owner
// keep their place before/after, the lines of service ports are put in byte
// order of the service port name, in one service port the SEP blocks in byte
// order of the endpoint, and "-X" and stale ":CHAIN" lines in byte order.
func (o *owners) orderWritten(lines []string, liveChains map[string]bool) []string {
	var head, mid, dele, tail []string
	seenMid := false
	for _, l := range lines {
		switch {
		case strings.HasPrefix(l, "-X"):
			dele = append(dele, l)
			seenMid = true
		case strings.HasPrefix(l, ":") && reSvcChain.MatchString(l) && !liveChains[chainOf(l)]:
			dele = append(dele, l)
		case o.of(l) != "":
			mid = append(mid, l)
			seenMid = true
		case seenMid:
			tail = append(tail, l)
		default:
			head = append(head, l)
		}
	}
	sort.SliceStable(mid, func(i, j int) bool {
		a, b := o.of(mid[i]), o.of(mid[j])
		if a != b {
			return a < b
		}
		ea, eb := o.sepEP[chainOf(mid[i])], o.sepEP[chainOf(mid[j])]
		if ea != "" && eb != "" {
			return ea < eb
		}
		return false
	})
	sort.Strings(dele)
	// rules without an owner that precede all service rules (head) vs follow
	out := append([]string{}, head...)
	out = append(out, mid...)
	out = append(out, dele...)
	out = append(out, tail...)
	sortRuns(out, func(l string) bool { return strings.Contains(l, "this must be the last rule in this chain") })
	sortRuns(out, func(l string) bool { return chainOf(l) == "KUBE-IPVS-OUT-FILTER" })
	return out
}

func splitTables(text string) map[string][]string {
	out := map[string][]string{}
	cur := ""
	for _, l := range strings.Split(text, "\n") {
		l = strings.TrimRight(l, " ")
		if l == "" || strings.HasPrefix(l, "#") {
			continue
		}
		if strings.HasPrefix(l, "*") {
			cur = l[1:]
			continue
		}
		if l == "COMMIT" {
			continue
		}
		out[cur] = append(out[cur], l)
	}
	return out
}

func (o *owners) canonWritten(text string) *Tables {
	t := splitTables(text)
	live := map[string]bool{}
	for _, l := range t["nat"] {
		if strings.HasPrefix(l, "-A") {
			live[chainOf(l)] = true
		}
	}
	// a chain can be declared and empty (no rules) and still be live, unless it is deleted
	for _, l := range t["nat"] {
		if strings.HasPrefix(l, ":") {
			live[chainOf(l)] = true
		}
	}
	for _, l := range t["nat"] {
		if strings.HasPrefix(l, "-X") {
			delete(live, chainOf(l))
		}
	}
	f := func(n string) string {
		if t[n] == nil {
			return ""
		}
		var ch, ru []string
		for _, l := range t[n] {
			if strings.HasPrefix(l, ":") {
				ch = append(ch, l)
			} else {
				ru = append(ru, l)
			}
		}
		out := append([]string{"*" + n}, o.orderWritten(ch, live)...)
		out = append(out, o.orderWritten(ru, live)...)
		return strings.Join(append(out, "COMMIT"), "\n") + "\n"
	}
	return &Tables{Filter: f("filter"), NAT: f("nat")}
}

var dispatchChains = map[string]bool{"KUBE-SERVICES": true, "KUBE-EXTERNAL-SERVICES": true, "KUBE-NODEPORTS": true, "KUBE-PROXY-FIREWALL": true}
var builtinOrder = map[string]int{"PREROUTING": 1, "INPUT": 2, "FORWARD": 3, "OUTPUT": 4, "POSTROUTING": 5}

// canonical form of iptables-save: counters and comment lines removed, built-in
// chains first, then the other chains in byte order; rules by chain in that
// order; inside the dispatch chains by service port name.
func (o *owners) canonSave(text, table string, samples map[string]bool) string {
	t := splitTables(text)[table]
	rules := map[string][]string{}
	decl := map[string]string{}
	var names []string
	for _, l := range t {
		if strings.HasPrefix(l, ":") {
			f := strings.Fields(l[1:])
			decl[f[0]] = ":" + f[0] + " " + f[1] + " [0:0]"
			names = append(names, f[0])
		} else if i := strings.Index(l, "-A "); i >= 0 {
			l = l[i:]
			rules[chainOf(l)] = append(rules[chainOf(l)], l)
		}
	}
	sort.Slice(names, func(i, j int) bool {
		a, b := builtinOrder[names[i]], builtinOrder[names[j]]
		if a == 0 {
			a = 99
		}
		if b == 0 {
			b = 99
		}
		if a != b {
			return a < b
		}
		return names[i] < names[j]
	})
	keep := func(l string) bool {
		if samples == nil {
			return true
		}
		own := o.of(l)
		return own == "" || samples[own]
	}
	out := []string{"*" + table}
	for _, n := range names {
		if keep(decl[n]) {
			out = append(out, decl[n])
		}
	}
	for _, n := range names {
		r := rules[n]
		if dispatchChains[n] {
			r = o.orderWritten(r, map[string]bool{})
		}
		for _, l := range r {
			if keep(l) {
				out = append(out, l)
			}
		}
	}
	return strings.Join(append(out, "COMMIT"), "\n") + "\n"
}

func iptCounts(filter, nat string) map[string]int {
	c := map[string]int{}
	for n, t := range map[string]string{"filter": filter, "nat": nat} {
		for _, l := range strings.Split(t, "\n") {
			switch {
			case strings.HasPrefix(l, ":"):
				c[n+".chains"]++
			case strings.HasPrefix(l, "-A"):
				c[n+".rules"]++
				ch := chainOf(l)
				if m := regexp.MustCompile(`^KUBE-(SVC|SVL|FW|EXT|SEP)-`).FindStringSubmatch(ch); m != nil {
					c[n+".rules.KUBE-"+m[1]]++
				} else if strings.HasPrefix(ch, "KUBE-") {
					c[n+".rules."+ch]++
				}
			}
		}
	}
	return c
}
