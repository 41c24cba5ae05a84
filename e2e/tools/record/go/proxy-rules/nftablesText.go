package main

import (
	"regexp"
	"sort"
	"strings"
)

var reNftOwnKey = regexp.MustCompile(`^(add|delete|flush) (chain|set|map|rule|element) ip6? kube-proxy (\S+)`)

// canonTx sorts the lines of one nft transaction by kind, and within a kind by bytes.
func canonTx(text string) string {
	var setup, delel, addch, addset, els, rules, stale, delset, delch []string
	lines := strings.Split(strings.TrimSpace(text), "\n")
	for i := 0; i < len(lines); i++ {
		l := lines[i]
		m := reNftOwnKey.FindStringSubmatch(l)
		if m == nil {
			setup = append(setup, l)
			continue
		}
		op, kind, name := m[1], m[2], m[3]
		svc := strings.Contains(name, "/")
		switch {
		case kind == "element" && op == "add" && name != "nodeport-ips":
			els = append(els, l)
		case kind == "element" && op == "delete":
			// a changed element is "delete" followed at once by "add"; keep them together
			if i+1 < len(lines) && strings.HasPrefix(lines[i+1], "add element") &&
				elemKey(lines[i+1]) == elemKey(l) {
				els = append(els, l+"\n"+lines[i+1])
				i++
			} else {
				delel = append(delel, l)
			}
		case kind == "chain" && svc && op == "add":
			addch = append(addch, l+"\n"+lines[i+1])
			i++
		case kind == "chain" && svc && op == "flush":
			stale = append(stale, l)
		case kind == "chain" && svc && op == "delete":
			delch = append(delch, l)
		case kind == "set" && svc && op == "add":
			addset = append(addset, l)
		case kind == "set" && svc && op == "delete":
			delset = append(delset, l)
		case kind == "rule" && svc:
			rules = append(rules, l)
		default:
			setup = append(setup, l)
		}
	}
	for _, s := range [][]string{addch, addset, els, stale, delset, delel, delch} {
		sort.Strings(s)
	}
	sort.SliceStable(rules, func(i, j int) bool {
		return reNftOwnKey.FindStringSubmatch(rules[i])[3] < reNftOwnKey.FindStringSubmatch(rules[j])[3]
	})
	sortRuns(setup, func(l string) bool { return strings.HasPrefix(l, "add element ") })
	var out []string
	for _, s := range [][]string{setup, addch, addset, rules, els, stale, delset, delel, delch} {
		out = append(out, s...)
	}
	return strings.Join(out, "\n") + "\n"
}

func elemKey(l string) string {
	i := strings.Index(l, "{")
	j := strings.Index(l, " : ")
	k := strings.Index(l, " comment ")
	if j < 0 {
		j = strings.LastIndex(l, "}")
	}
	if k > 0 && k < j {
		j = k
	}
	if i < 0 || j < i {
		return l
	}
	f := strings.Fields(l)
	return f[4] + strings.TrimSpace(l[i+1:j])
}

// canonical order of "nft list table": blocks sorted (sets, maps, chains; base
// chains first), elements one per line and sorted.
func canonNftList(text string) string {
	lines := strings.Split(text, "\n")
	type block struct {
		head string
		body []string
	}
	var blocks []block
	var cur *block
	head := ""
	for _, l := range lines {
		switch {
		case strings.HasPrefix(l, "table "):
			head = l
		case strings.HasPrefix(l, "\t") && !strings.HasPrefix(l, "\t\t") && strings.HasSuffix(l, "{"):
			blocks = append(blocks, block{head: strings.TrimSpace(l)})
			cur = &blocks[len(blocks)-1]
		case l == "\t}":
			cur = nil
		case cur != nil:
			cur.body = append(cur.body, l)
		case strings.TrimSpace(l) != "" && l != "}":
			head += "\n" + l
		}
	}
	rank := func(b block) int {
		switch {
		case strings.HasPrefix(b.head, "set"):
			return 0
		case strings.HasPrefix(b.head, "map"):
			return 1
		default:
			for _, l := range b.body {
				if strings.Contains(l, "type ") && strings.Contains(l, " hook ") {
					return 2
				}
			}
			return 3
		}
	}
	sort.SliceStable(blocks, func(i, j int) bool {
		a, b := rank(blocks[i]), rank(blocks[j])
		if a != b {
			return a < b
		}
		return blocks[i].head < blocks[j].head
	})
	var sb strings.Builder
	sb.WriteString(head + "\n")
	for _, b := range blocks {
		sb.WriteString("\t" + b.head + "\n")
		if rank(b) < 2 {
			j := strings.Join(b.body, "\n")
			if i := strings.Index(j, "elements = {"); i >= 0 {
				e := strings.TrimSpace(j[i+len("elements = {"):])
				e = strings.TrimSuffix(e, "}")
				var els []string
				for _, x := range regexp.MustCompile(`,\s*\n?\s*`).Split(e, -1) {
					x = strings.Join(strings.Fields(x), " ")
					x = regexp.MustCompile(` expires \S+`).ReplaceAllString(x, "")
					if x != "" {
						els = append(els, x)
					}
				}
				sort.Strings(els)
				sb.WriteString(strings.TrimRight(j[:i], "\t "))
				sb.WriteString("\t\telements = { " + strings.Join(els, ",\n\t\t\t     ") + " }\n")
			} else {
				sb.WriteString(j + "\n")
			}
		} else if len(b.body) > 0 {
			sb.WriteString(strings.Join(b.body, "\n") + "\n")
		}
		sb.WriteString("\t}\n")
	}
	sb.WriteString("}\n")
	return sb.String()
}

func nftCounts(dump string) map[string]int {
	c := map[string]int{}
	for _, l := range strings.Split(dump, "\n") {
		f := strings.Fields(l)
		if len(f) < 5 || f[0] != "add" {
			continue
		}
		c[f[1]+"s"]++
		if f[1] == "element" {
			c["elements."+f[4]]++
		}
		if f[1] == "chain" || f[1] == "rule" {
			n := strings.SplitN(f[4], "-", 2)[0]
			if strings.Contains(f[4], "/") {
				c[f[1]+"s."+n+"-*"]++
			}
		}
	}
	return c
}
