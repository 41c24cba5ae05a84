package main

import (
	"fmt"
	"net"
	"sort"
	"strconv"
	"strings"

	utilipset "k8s.io/kubernetes/pkg/proxy/ipvs/ipset"
	ipsettest "k8s.io/kubernetes/pkg/proxy/ipvs/ipset/testing"
	utilipvs "k8s.io/kubernetes/pkg/proxy/ipvs/util"
	ipvstest "k8s.io/kubernetes/pkg/proxy/ipvs/util/testing"
)

type recIPVS struct {
	*ipvstest.FakeIPVS
	calls []string
}

func (r *recIPVS) AddVirtualServer(s *utilipvs.VirtualServer) error {
	r.calls = append(r.calls, "add-virtual-server "+vsKey(s))
	return r.FakeIPVS.AddVirtualServer(s)
}
func (r *recIPVS) UpdateVirtualServer(s *utilipvs.VirtualServer) error {
	r.calls = append(r.calls, "update-virtual-server "+vsKey(s))
	return r.FakeIPVS.UpdateVirtualServer(s)
}
func (r *recIPVS) DeleteVirtualServer(s *utilipvs.VirtualServer) error {
	r.calls = append(r.calls, "delete-virtual-server "+vsKey(s))
	return r.FakeIPVS.DeleteVirtualServer(s)
}
func (r *recIPVS) AddRealServer(s *utilipvs.VirtualServer, d *utilipvs.RealServer) error {
	r.calls = append(r.calls, fmt.Sprintf("add-real-server %s -> %s weight %d", vsKey(s), d.String(), d.Weight))
	return r.FakeIPVS.AddRealServer(s, d)
}
func (r *recIPVS) DeleteRealServer(s *utilipvs.VirtualServer, d *utilipvs.RealServer) error {
	r.calls = append(r.calls, fmt.Sprintf("delete-real-server %s -> %s", vsKey(s), d.String()))
	return r.FakeIPVS.DeleteRealServer(s, d)
}
func (r *recIPVS) UpdateRealServer(s *utilipvs.VirtualServer, d *utilipvs.RealServer) error {
	r.calls = append(r.calls, fmt.Sprintf("update-real-server %s -> %s weight %d", vsKey(s), d.String(), d.Weight))
	return r.FakeIPVS.UpdateRealServer(s, d)
}
func vsKey(s *utilipvs.VirtualServer) string {
	return s.Protocol + " " + net.JoinHostPort(s.Address.String(), strconv.Itoa(int(s.Port)))
}

type dualIPSet struct {
	*ipsettest.FakeIPSet
	real  utilipset.Interface
	calls []string
	err   error
}

func (d *dualIPSet) CreateSet(s *utilipset.IPSet, i bool) error {
	if d.real != nil {
		if e := d.real.CreateSet(s, true); e != nil {
			d.err = e
		}
	}
	if d.FakeIPSet.Sets[s.Name] == nil {
		d.calls = append(d.calls, fmt.Sprintf("create-set %s %s", s.Name, s.SetType))
	}
	return d.FakeIPSet.CreateSet(s, i)
}
func (d *dualIPSet) AddEntry(e string, s *utilipset.IPSet, i bool) error {
	d.calls = append(d.calls, fmt.Sprintf("add-entry %s %s", s.Name, e))
	if d.real != nil {
		if er := d.real.AddEntry(e, s, true); er != nil {
			d.err = er
		}
	}
	return d.FakeIPSet.AddEntry(e, s, i)
}
func (d *dualIPSet) DelEntry(e string, s string) error {
	d.calls = append(d.calls, fmt.Sprintf("del-entry %s %s", s, e))
	if d.real != nil {
		d.real.DelEntry(e, s)
	}
	return d.FakeIPSet.DelEntry(e, s)
}

func recordIPVS(own *owners, fp *famProxy, samples map[string]bool, real bool) *IPVSState {
	ens, wr := fp.ipt.take()
	r := &IPVSState{Ensured: ens, Sysctl: fp.sysctl.Settings, Counts: map[string]int{}}
	if len(wr) > 0 {
		r.Written = own.canonWritten(wr[len(wr)-1])
	}
	vss, _ := fp.ipvs.GetVirtualServers()
	for _, v := range vss {
		x := VirtualServer{Address: v.Address.String(), Port: int(v.Port), Protocol: v.Protocol, Scheduler: v.Scheduler, Flags: uint32(v.Flags), Timeout: v.Timeout, RealServers: []RealServer{}}
		if v.Flags&utilipvs.FlagPersistent != 0 {
			x.FlagNames = append(x.FlagNames, "persistent")
		}
		if v.Flags&utilipvs.FlagSourceHash != 0 {
			x.FlagNames = append(x.FlagNames, "sourceHash")
		}
		rs, _ := fp.ipvs.GetRealServers(v)
		for _, d := range rs {
			x.RealServers = append(x.RealServers, RealServer{d.Address.String(), int(d.Port), d.Weight})
		}
		sort.Slice(x.RealServers, func(i, j int) bool {
			a, b := x.RealServers[i], x.RealServers[j]
			return fmt.Sprint(a.Address, a.Port) < fmt.Sprint(b.Address, b.Port)
		})
		r.VirtualServers = append(r.VirtualServers, x)
		r.Counts["virtualServers"]++
		r.Counts["realServers"] += len(rs)
	}
	sort.Slice(r.VirtualServers, func(i, j int) bool {
		a, b := r.VirtualServers[i], r.VirtualServers[j]
		if a.Address != b.Address {
			return a.Address < b.Address
		}
		if a.Port != b.Port {
			return a.Port < b.Port
		}
		return a.Protocol < b.Protocol
	})
	r.IPSets = map[string]IPSetDump{}
	for n, s := range fp.ipset.FakeIPSet.Sets {
		e := fp.ipset.FakeIPSet.Entries[n].List()
		r.IPSets[n] = IPSetDump{Type: string(s.SetType), Entries: e}
		r.Counts["ipset."+n] = len(e)
	}
	r.DummyAddresses, _ = fp.nl.ListBindAddress("kube-ipvs0")
	r.DummyAddresses = append([]string{}, r.DummyAddresses...)
	sort.Strings(r.DummyAddresses)
	r.Counts["kube-ipvs0.addresses"] = len(r.DummyAddresses)
	r.Calls = append(append([]string{}, fp.ipset.calls...), fp.ipvs.calls...)
	sort.Strings(r.Calls)
	fp.ipset.calls, fp.ipvs.calls = nil, nil
	if r.Written != nil {
		r.Counts["filter.rules"] = strings.Count(r.Written.Filter, "\n-A ")
		r.Counts["nat.rules"] = strings.Count(r.Written.NAT, "\n-A ")
		r.Counts["nat.chains"] = strings.Count(r.Written.NAT, "\n:")
		r.Counts["filter.chains"] = strings.Count(r.Written.Filter, "\n:")
	}
	if samples != nil {
		r.VirtualServers = nil
		r.IPSets = nil
		r.DummyAddresses = nil
		r.Calls = nil
		r.Ensured = nil
	}
	if real && samples == nil {
		s, err := saveReal(fp.family)
		if fp.ipt.realErr != nil || fp.ipset.err != nil || err != nil {
			r.SaveError = "not loaded: this kernel has no ip_vs, so rules with -m ipvs are refused"
			fp.ipt.realErr = nil
		} else {
			r.Save = &Tables{Filter: own.canonSave(s, "filter", nil), NAT: own.canonSave(s, "nat", nil)}
		}
	}
	return r
}
