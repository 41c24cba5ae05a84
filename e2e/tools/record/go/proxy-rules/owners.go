package main

import (
	"crypto/sha256"
	"encoding/base32"
	"net"
	"regexp"
	"sort"
	"strconv"
	"strings"

	v1 "k8s.io/api/core/v1"
	discovery "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
)

func hash16(s string) string {
	h := sha256.Sum256([]byte(s))
	return base32.StdEncoding.EncodeToString(h[:])[:16]
}

func svcPortString(ns, name, port string) string {
	if port == "" {
		return ns + "/" + name
	}
	return ns + "/" + name + ":" + port
}

// owners finds the Service port that a line belongs to. kube-proxy walks a Go map, so its order
// differs between runs; a recording has the Service ports in the byte order of their names.
type owners struct {
	chain map[string]string // chain suffix/name -> svcPortName string
	sepEP map[string]string // SEP chain -> endpoint
	svc   map[string]bool
}

func newOwners() *owners {
	return &owners{chain: map[string]string{}, sepEP: map[string]string{}, svc: map[string]bool{}}
}

func (o *owners) add(services map[types.NamespacedName]*v1.Service, slices map[types.NamespacedName]*discovery.EndpointSlice) {
	for _, s := range services {
		for _, p := range s.Spec.Ports {
			n := svcPortString(s.Namespace, s.Name, p.Name)
			proto := strings.ToLower(string(p.Protocol))
			o.svc[n] = true
			h := hash16(n + proto)
			for _, pre := range []string{"KUBE-SVC-", "KUBE-SVL-", "KUBE-FW-", "KUBE-EXT-"} {
				o.chain[pre+h] = n
			}
			for _, sl := range slices {
				if sl.Namespace != s.Namespace || sl.Labels[discovery.LabelServiceName] != s.Name {
					continue
				}
				for _, sp := range sl.Ports {
					if sp.Port == nil || ptr.Deref(sp.Name, "") != p.Name {
						continue
					}
					for _, e := range sl.Endpoints {
						for _, a := range e.Addresses {
							ep := net.JoinHostPort(a, strconv.Itoa(int(*sp.Port)))
							c := "KUBE-SEP-" + hash16(n+proto+ep)
							o.chain[c] = n
							o.sepEP[c] = ep
						}
					}
				}
			}
		}
	}
}

var reComment = regexp.MustCompile(`--comment (?:"([^"]*)"|(\S+))`)
var reSvcChain = regexp.MustCompile(`KUBE-(?:SVC|SVL|FW|EXT|SEP)-[A-Z2-7]{16}`)

func (o *owners) of(line string) string {
	f := strings.Fields(line)
	if len(f) > 1 && (f[0] == "-A" || f[0] == "-X") {
		if n, ok := o.chain[f[1]]; ok {
			return n
		}
	}
	if strings.HasPrefix(line, ":") {
		return o.chain[f[0][1:]]
	}
	if m := reComment.FindStringSubmatch(line); m != nil {
		c := m[1] + m[2]
		for _, w := range strings.Fields(c) {
			if o.svc[w] {
				return w
			}
		}
	}
	return ""
}

func chainOf(line string) string {
	f := strings.Fields(line)
	if len(f) > 1 && (f[0] == "-A" || f[0] == "-X" || f[0] == "-I") {
		return f[1]
	}
	if strings.HasPrefix(line, ":") {
		return f[0][1:]
	}
	return ""
}

// sortRuns puts each run of neighbouring lines for which is() holds in byte order.
func sortRuns(ls []string, is func(string) bool) {
	for i := 0; i < len(ls); {
		j := i
		for j < len(ls) && is(ls[j]) {
			j++
		}
		if j == i {
			i++
			continue
		}
		sort.Strings(ls[i:j])
		i = j
	}
}
