package main

import (
	"encoding/json"
	"io"
	"net"
	"net/http"
	"sort"
	"strconv"
	"time"

	v1 "k8s.io/api/core/v1"
	discovery "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

type world struct {
	services map[types.NamespacedName]*v1.Service
	slices   map[types.NamespacedName]*discovery.EndpointSlice
}

func (w *world) apply(ch Change, fps []*famProxy) {
	switch ch.Op {
	case "failNextSync":
		for _, fp := range fps {
			if fp.ipt != nil {
				fp.ipt.failNext = true
			}
			if fp.nft != nil {
				fp.nft.failNext = true
			}
		}
		return
	case "forceFullSync":
		return
	}
	var tm struct {
		metav1.TypeMeta   `json:",inline"`
		metav1.ObjectMeta `json:"metadata"`
	}
	must(json.Unmarshal(ch.Object, &tm))
	key := types.NamespacedName{Namespace: tm.Namespace, Name: tm.Name}
	switch tm.Kind {
	case "Service":
		old := w.services[key]
		if ch.Op == "delete" {
			for _, fp := range fps {
				fp.p.OnServiceDelete(old)
			}
			delete(w.services, key)
			return
		}
		s := &v1.Service{}
		must(json.Unmarshal(ch.Object, s))
		w.services[key] = s
		for _, fp := range fps {
			if old == nil {
				fp.p.OnServiceAdd(s)
			} else {
				fp.p.OnServiceUpdate(old, s)
			}
		}
	case "EndpointSlice":
		old := w.slices[key]
		if ch.Op == "delete" {
			for _, fp := range fps {
				if string(old.AddressType) == string(fp.family) {
					fp.p.OnEndpointSliceDelete(old)
				}
			}
			delete(w.slices, key)
			return
		}
		s := &discovery.EndpointSlice{}
		must(json.Unmarshal(ch.Object, s))
		w.slices[key] = s
		for _, fp := range fps {
			if string(s.AddressType) != string(fp.family) {
				continue
			}
			if old == nil {
				fp.p.OnEndpointSliceAdd(s)
			} else {
				fp.p.OnEndpointSliceUpdate(old, s)
			}
		}
	case "Node":
		l := map[string]string{}
		for _, k := range []string{v1.LabelTopologyZone} {
			if v, ok := tm.Labels[k]; ok {
				l[k] = v
			}
		}
		for _, fp := range fps {
			fp.p.OnTopologyChange(l)
		}
	default:
		panic("kind " + tm.Kind)
	}
}

func runCase(c *Case, mode string, real bool) {
	fps := build(&c.Config, mode, real)
	w := &world{services: map[types.NamespacedName]*v1.Service{}, slices: map[types.NamespacedName]*discovery.EndpointSlice{}}
	own := newOwners()
	for _, fp := range fps {
		if len(c.Config.ServiceCIDRs) > 0 {
			fp.p.OnServiceCIDRsChanged(c.Config.ServiceCIDRs)
		}
		if z, ok := c.Config.NodeLabels[v1.LabelTopologyZone]; ok {
			fp.p.OnTopologyChange(map[string]string{v1.LabelTopologyZone: z})
		}
	}
	var samples map[string]bool
	if c.Config.Record == "summary" {
		samples = map[string]bool{}
		for _, s := range c.Config.Samples {
			samples[s] = true
		}
	}
	for si := range c.Steps {
		st := &c.Steps[si]
		force := false
		for _, ch := range st.Changes {
			w.apply(ch, fps)
			if ch.Op == "forceFullSync" {
				force = true
			}
		}
		own.add(w.services, w.slices)
		if si > 0 && mode == "nftables" {
			time.Sleep(1100 * time.Millisecond)
		}
		for _, fp := range fps {
			full := true
			if mode != "ipvs" {
				if force {
					setField(fp.p, "needFullSync", true)
				}
				full = getBool(fp.p, "needFullSync")
			}
			if si == 0 {
				fp.p.OnServiceSynced()
				fp.p.OnEndpointSlicesSynced()
			} else {
				fp.p.OnServiceSynced()
			}
			var out any
			switch mode {
			case "iptables":
				out = recordIPT(own, fp, full, samples, real)
			case "nftables":
				out = recordNFT(fp, full, samples, real)
			case "ipvs":
				out = recordIPVS(own, fp, samples, real)
			}
			b, err := json.Marshal(out)
			must(err)
			m := map[string]*map[string]json.RawMessage{"iptables": &st.IPTables, "nftables": &st.NFTables, "ipvs": &st.IPVS}[mode]
			if *m == nil {
				*m = map[string]json.RawMessage{}
			}
			(*m)[string(fp.family)] = b
		}
		if real {
			st.Health = probeHealth(w)
		}
	}
}

func probeHealth(w *world) []HealthResult {
	var out []HealthResult
	var ports []int
	for _, s := range w.services {
		if s.Spec.HealthCheckNodePort != 0 {
			ports = append(ports, int(s.Spec.HealthCheckNodePort))
		}
	}
	sort.Ints(ports)
	for _, p := range ports {
		r := HealthResult{Port: p}
		hosts := []string{"127.0.0.1"}
		if ifs, err := net.InterfaceAddrs(); err == nil {
			for _, a := range ifs {
				if n, ok := a.(*net.IPNet); ok && !n.IP.IsLoopback() && !n.IP.IsLinkLocalUnicast() {
					hosts = append(hosts, n.IP.String())
				}
			}
		}
		for _, h := range hosts {
			cl := http.Client{Timeout: 2 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
			resp, err := cl.Get("http://" + net.JoinHostPort(h, strconv.Itoa(p)) + "/")
			if err != nil {
				r.Body = "no listener"
				continue
			}
			b, _ := io.ReadAll(resp.Body)
			resp.Body.Close()
			r.Status, r.Body = resp.StatusCode, string(b)
			r.Header = map[string]string{}
			for k := range resp.Header {
				if k != "Date" && k != "Content-Length" {
					r.Header[k] = resp.Header.Get(k)
				}
			}
			break
		}
		out = append(out, r)
	}
	return out
}
