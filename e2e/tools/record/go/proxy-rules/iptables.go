package main

import (
	"bytes"
	"fmt"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"time"

	v1 "k8s.io/api/core/v1"
	utiliptables "k8s.io/kubernetes/pkg/util/iptables"
	iptablestest "k8s.io/kubernetes/pkg/util/iptables/testing"
)

// dualIPT passes each call to Kubernetes' fake and to the real iptables, and logs it.
type dualIPT struct {
	mu       sync.Mutex
	fake     *iptablestest.FakeIPTables
	real     utiliptables.Interface
	log      []string
	written  []string
	failNext bool
	realErr  error
	monitor  chan struct{}
}

func newDualIPT(family v1.IPFamily, real bool) *dualIPT {
	d := &dualIPT{monitor: make(chan struct{}, 1)}
	if family == v1.IPv6Protocol {
		d.fake = iptablestest.NewIPv6Fake()
	} else {
		d.fake = iptablestest.NewFake()
	}
	d.fake.SetHasRandomFully(true)
	if real {
		p := utiliptables.ProtocolIPv4
		if family == v1.IPv6Protocol {
			p = utiliptables.ProtocolIPv6
		}
		d.real = utiliptables.New(p)
	}
	return d
}

func (d *dualIPT) EnsureChain(t utiliptables.Table, c utiliptables.Chain) (bool, error) {
	d.log = append(d.log, fmt.Sprintf("ensure-chain %s %s", t, c))
	ok, err := d.fake.EnsureChain(t, c)
	if d.real != nil && err == nil {
		_, err = d.real.EnsureChain(t, c)
	}
	return ok, err
}
func (d *dualIPT) FlushChain(t utiliptables.Table, c utiliptables.Chain) error {
	d.log = append(d.log, fmt.Sprintf("flush-chain %s %s", t, c))
	if d.real != nil {
		d.real.FlushChain(t, c)
	}
	return d.fake.FlushChain(t, c)
}
func (d *dualIPT) DeleteChain(t utiliptables.Table, c utiliptables.Chain) error {
	d.log = append(d.log, fmt.Sprintf("delete-chain %s %s", t, c))
	if d.real != nil {
		d.real.DeleteChain(t, c)
	}
	return d.fake.DeleteChain(t, c)
}
func (d *dualIPT) ChainExists(t utiliptables.Table, c utiliptables.Chain) (bool, error) {
	return d.fake.ChainExists(t, c)
}
func (d *dualIPT) EnsureRule(p utiliptables.RulePosition, t utiliptables.Table, c utiliptables.Chain, args ...string) (bool, error) {
	q := make([]string, len(args))
	for i, a := range args {
		q[i] = a
		if strings.ContainsAny(a, " ") {
			q[i] = strconv.Quote(a)
		}
	}
	d.log = append(d.log, fmt.Sprintf("ensure-rule %s %s %s %s", t, p, c, strings.Join(q, " ")))
	ok, err := d.fake.EnsureRule(p, t, c, args...)
	if d.real != nil && err == nil {
		_, err = d.real.EnsureRule(p, t, c, args...)
	}
	return ok, err
}
func (d *dualIPT) DeleteRule(t utiliptables.Table, c utiliptables.Chain, args ...string) error {
	if d.real != nil {
		d.real.DeleteRule(t, c, args...)
	}
	return d.fake.DeleteRule(t, c, args...)
}
func (d *dualIPT) IsIPv6() bool                    { return d.fake.IsIPv6() }
func (d *dualIPT) Protocol() utiliptables.Protocol { return d.fake.Protocol() }
func (d *dualIPT) SaveInto(t utiliptables.Table, b *bytes.Buffer) error {
	return d.fake.SaveInto(t, b)
}
func (d *dualIPT) Restore(t utiliptables.Table, data []byte, f utiliptables.FlushFlag, c utiliptables.RestoreCountersFlag) error {
	return fmt.Errorf("not expected")
}
func (d *dualIPT) RestoreAll(data []byte, f utiliptables.FlushFlag, c utiliptables.RestoreCountersFlag) error {
	d.written = append(d.written, string(data))
	if d.failNext {
		d.failNext = false
		return fmt.Errorf("exit status 4 (made to fail by the case)")
	}
	err := d.fake.RestoreAll(data, f, c)
	if err != nil {
		return err
	}
	if d.real != nil {
		if rerr := d.real.RestoreAll(data, f, c); rerr != nil {
			d.realErr = rerr
		}
	}
	return nil
}
func (d *dualIPT) Monitor(c utiliptables.Chain, tables []utiliptables.Table, reload func(), i time.Duration, stop <-chan struct{}) {
	for _, t := range tables {
		d.fake.EnsureChain(t, c)
		if d.real != nil {
			d.real.EnsureChain(t, c)
		}
	}
	d.monitor <- struct{}{}
}
func (d *dualIPT) HasRandomFully() bool { return true }
func (d *dualIPT) Present() error       { return nil }

func (d *dualIPT) take() (ensured, written []string) {
	ensured, written = d.log, d.written
	d.log, d.written = nil, nil
	return
}

func saveReal(fam v1.IPFamily) (string, error) {
	n := "iptables-save"
	if fam == v1.IPv6Protocol {
		n = "ip6tables-save"
	}
	b, err := exec.Command(n).Output()
	return string(b), err
}

func recordIPT(own *owners, fp *famProxy, full bool, samples map[string]bool, real bool) *IPTState {
	ens, wr := fp.ipt.take()
	r := &IPTState{FullSync: full, Sysctl: fp.sysctl.Settings}
	if len(wr) > 0 {
		r.Written = own.canonWritten(wr[len(wr)-1])
	}
	r.Ensured = ens
	var b bytes.Buffer
	fp.ipt.fake.SaveInto("", &b)
	raw := &Tables{Filter: own.canonSave(b.String(), "filter", nil), NAT: own.canonSave(b.String(), "nat", nil)}
	r.Counts = iptCounts(raw.Filter, raw.NAT)
	if r.Written != nil {
		r.Counts["written.filter.rules"] = strings.Count(r.Written.Filter, "\n-A ")
		r.Counts["written.nat.rules"] = strings.Count(r.Written.NAT, "\n-A ")
		r.Counts["written.bytes"] = len(wr[len(wr)-1])
	}
	if samples != nil {
		r.Written = nil
		r.Ensured = nil
	}
	if real {
		s, err := saveReal(fp.family)
		if err != nil || fp.ipt.realErr != nil {
			r.Error = fmt.Sprint(err, fp.ipt.realErr)
		}
		r.Save = &Tables{Filter: own.canonSave(s, "filter", samples), NAT: own.canonSave(s, "nat", samples)}
	} else {
		r.Raw = &Tables{Filter: own.canonSave(b.String(), "filter", samples), NAT: own.canonSave(b.String(), "nat", samples)}
	}
	return r
}
