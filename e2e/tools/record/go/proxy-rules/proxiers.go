package main

import (
	"context"
	"net"
	"reflect"
	"strings"
	"time"
	"unsafe"

	v1 "k8s.io/api/core/v1"
	sysctltest "k8s.io/component-helpers/node/util/sysctl/testing"
	"k8s.io/kubernetes/pkg/proxy"
	"k8s.io/kubernetes/pkg/proxy/conntrack"
	"k8s.io/kubernetes/pkg/proxy/healthcheck"
	"k8s.io/kubernetes/pkg/proxy/iptables"
	"k8s.io/kubernetes/pkg/proxy/ipvs"
	utilipset "k8s.io/kubernetes/pkg/proxy/ipvs/ipset"
	ipsettest "k8s.io/kubernetes/pkg/proxy/ipvs/ipset/testing"
	netlinktest "k8s.io/kubernetes/pkg/proxy/ipvs/testing"
	ipvstest "k8s.io/kubernetes/pkg/proxy/ipvs/util/testing"
	"k8s.io/kubernetes/pkg/proxy/nftables"
	proxyutil "k8s.io/kubernetes/pkg/proxy/util"
	"sigs.k8s.io/knftables"
)

func setField(p any, name string, v any) {
	f := reflect.ValueOf(p).Elem().FieldByName(name)
	if !f.IsValid() {
		panic("no field " + name)
	}
	w := reflect.NewAt(f.Type(), unsafe.Pointer(f.UnsafeAddr())).Elem()
	if v == nil {
		w.Set(reflect.Zero(f.Type()))
		return
	}
	w.Set(reflect.ValueOf(v))
}

func getBool(p any, name string) bool {
	return reflect.ValueOf(p).Elem().FieldByName(name).Bool()
}

type famProxy struct {
	family v1.IPFamily
	p      proxy.Provider
	ipt    *dualIPT
	nft    *dualNFT
	ipvs   *recIPVS
	ipset  *dualIPSet
	nl     *netlinktest.FakeNetlinkHandle
	sysctl *sysctltest.Fake
	sets   map[string]string
}

func detectors(c *Config) map[v1.IPFamily]proxyutil.LocalTrafficDetector {
	d := map[v1.IPFamily]proxyutil.LocalTrafficDetector{
		v1.IPv4Protocol: proxyutil.NewNoOpLocalDetector(),
		v1.IPv6Protocol: proxyutil.NewNoOpLocalDetector(),
	}
	byCIDR := func(cs []string) {
		for fam, l := range proxyutil.MapCIDRsByIPFamily(cs) {
			d[fam] = proxyutil.NewDetectLocalByCIDR(l[0].String())
		}
	}
	both := func(x proxyutil.LocalTrafficDetector) {
		d[v1.IPv4Protocol], d[v1.IPv6Protocol] = x, x
	}
	switch c.DetectLocalMode {
	case "ClusterCIDR":
		byCIDR(c.ClusterCIDRs)
	case "NodeCIDR":
		byCIDR(c.PodCIDRs)
	case "BridgeInterface":
		both(proxyutil.NewDetectLocalByBridgeInterface(c.BridgeInterface))
	case "InterfaceNamePrefix":
		both(proxyutil.NewDetectLocalByInterfaceNamePrefix(c.InterfacePrefix))
	}
	return d
}

func effectiveNodePortAddresses(c *Config, mode string) []string {
	npa := c.NodePortAddresses
	if mode == "nftables" && len(npa) == 0 {
		npa = []string{"primary"}
	}
	if len(npa) == 1 && npa[0] == "primary" {
		npa = nil
		for _, f := range []string{"IPv4", "IPv6"} {
			if ip := c.NodeIPs[f]; ip != "" {
				if f == "IPv4" {
					npa = append(npa, ip+"/32")
				} else {
					npa = append(npa, ip+"/128")
				}
			}
		}
	}
	return npa
}

func build(c *Config, mode string, real bool) []*famProxy {
	ctx := context.Background()
	det := detectors(c)
	npa := effectiveNodePortAddresses(c, mode)
	var out []*famProxy
	hz := healthcheck.NewProxyHealthServer("127.0.0.1:10256", 2*time.Minute, nil)
	for _, fs := range c.IPFamilies {
		fam := v1.IPFamily(fs)
		nodeIP := net.ParseIP(c.NodeIPs[fs])
		fp := &famProxy{family: fam, sysctl: sysctltest.NewFake()}
		if c.ConntrackLiberal {
			fp.sysctl.Settings["net/netfilter/nf_conntrack_tcp_be_liberal"] = 1
		}
		switch mode {
		case "iptables":
			fp.ipt = newDualIPT(fam, real)
			p, err := iptables.NewProxier(ctx, fam, fp.ipt, fp.sysctl, 30*time.Second, time.Second,
				c.MasqueradeAll, c.LocalhostNodePorts && fam == v1.IPv4Protocol, c.MasqueradeBit, det[fam], c.NodeName, nodeIP, nil, hz, npa, false)
			must(err)
			<-fp.ipt.monitor
			setField(p, "conntrack", conntrack.NewFake())
			if !c.NFAcct {
				setField(p, "nfacct", nil)
			} else if !real {
				setField(p, "nfAcctCounters", map[string]bool{"ct_state_invalid_dropped_pkts": true, "localhost_nps_accepted_pkts": true})
				setField(p, "nfacct", nil)
			}
			fp.p = p
		case "nftables":
			p, err := nftables.NewProxier(ctx, fam, 30*time.Second, time.Second, c.MasqueradeAll, c.MasqueradeBit, det[fam], c.NodeName, nodeIP, nil, hz, npa, false)
			must(err)
			kf := knftables.IPv4Family
			if fam == v1.IPv6Protocol {
				kf = knftables.IPv6Family
			}
			rv := reflect.ValueOf(p).Elem().FieldByName("nftables")
			inner := reflect.NewAt(rv.Type(), unsafe.Pointer(rv.UnsafeAddr())).Elem().Interface().(knftables.Interface)
			fk := knftables.NewFake(kf, "kube-proxy")
			if real {
				fp.nft = &dualNFT{Interface: inner, fake: fk, real: true}
			} else {
				fp.nft = &dualNFT{Interface: fk, fake: fk}
			}
			setField(p, "nftables", fp.nft)
			setField(p, "conntrack", conntrack.NewFake())
			fp.p = p
		case "ipvs":
			fp.ipt = newDualIPT(fam, real)
			fp.ipvs = &recIPVS{FakeIPVS: ipvstest.NewFake()}
			fp.ipset = &dualIPSet{FakeIPSet: ipsettest.NewFake("7.17")}
			if real {
				fp.ipset.real = utilipset.New()
			}
			p, err := ipvs.NewProxier(ctx, fam, fp.ipt, fp.ipvs, fp.ipset, fp.sysctl, 30*time.Second, time.Second, nil, c.IPVSStrictARP,
				0, 0, 0, c.MasqueradeAll, c.MasqueradeBit, det[fam], c.NodeName, nodeIP, nil, hz, c.IPVSScheduler, npa, false)
			must(err)
			fp.nl = netlinktest.NewFakeNetlinkHandle(fam == v1.IPv6Protocol)
			for _, i := range c.Interfaces {
				var as []string
				for _, a := range i.Addresses {
					as = append(as, strings.Split(a, "/")[0])
				}
				fp.nl.SetLocalAddresses(i.Name, as...)
			}
			setField(p, "netlinkHandle", fp.nl)
			setField(p, "conntrack", conntrack.NewFake())
			fp.p = p
		}
		out = append(out, fp)
	}
	return out
}
