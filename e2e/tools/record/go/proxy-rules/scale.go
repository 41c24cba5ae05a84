package main

import (
	"encoding/json"
	"fmt"

	v1 "k8s.io/api/core/v1"
	discovery "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
)

func genObjects(n, eps int) []Change {
	var out []Change
	add := func(o any) {
		b, _ := json.Marshal(o)
		out = append(out, Change{Op: "apply", Object: b})
	}
	for i := 0; i < n; i++ {
		name := fmt.Sprintf("svc-%04d", i)
		ip := fmt.Sprintf("10.%d.%d.%d", 96+i/65536, (i/250)%250, i%250+2)
		add(&v1.Service{TypeMeta: metav1.TypeMeta{Kind: "Service", APIVersion: "v1"}, ObjectMeta: metav1.ObjectMeta{Namespace: "scale", Name: name},
			Spec: v1.ServiceSpec{Type: "ClusterIP", ClusterIP: ip, ClusterIPs: []string{ip}, IPFamilies: []v1.IPFamily{"IPv4"},
				Ports: []v1.ServicePort{{Name: "http", Port: 80, Protocol: "TCP", TargetPort: intstr.FromInt32(8080)}}}})
		es := &discovery.EndpointSlice{TypeMeta: metav1.TypeMeta{Kind: "EndpointSlice", APIVersion: "discovery.k8s.io/v1"},
			ObjectMeta:  metav1.ObjectMeta{Namespace: "scale", Name: name + "-a", Labels: map[string]string{discovery.LabelServiceName: name}},
			AddressType: "IPv4", Ports: []discovery.EndpointPort{{Name: ptr.To("http"), Port: ptr.To[int32](8080), Protocol: ptr.To(v1.ProtocolTCP)}}}
		for e := 0; e < eps; e++ {
			k := i*eps + e
			node := fmt.Sprintf("node-%d", e+1)
			es.Endpoints = append(es.Endpoints, discovery.Endpoint{Addresses: []string{fmt.Sprintf("10.%d.%d.%d", 244+k/62500, (k/250)%250, k%250+2)}, NodeName: &node,
				Conditions: discovery.EndpointConditions{Ready: ptr.To(true), Serving: ptr.To(true), Terminating: ptr.To(false)}})
		}
		add(es)
	}
	return out
}

// scaleTable counts the rules for growing numbers of Services, in the fakes alone.
func scaleTable() any {
	type row struct {
		Services            int            `json:"services"`
		EndpointsPerService int            `json:"endpointsPerService"`
		Mode                string         `json:"mode"`
		Counts              map[string]int `json:"afterFirstSync"`
		OneChange           map[string]int `json:"afterOneEndpointAdded"`
	}
	var rows []row
	for _, n := range []int{1, 10, 50, 100, 250, 500, 501, 1000, 2000, 5000} {
		for _, mode := range []string{"iptables", "nftables", "ipvs"} {
			c := &Case{Name: "scale", Config: Config{IPFamilies: []string{"IPv4"}, NodeName: "node-1", NodeIPs: map[string]string{"IPv4": "192.168.10.11"},
				Interfaces: []Iface{{"eth0", []string{"192.168.10.11/24"}}}, DetectLocalMode: "ClusterCIDR", ClusterCIDRs: []string{"10.244.0.0/14"},
				MasqueradeBit: 14, LocalhostNodePorts: true, NFAcct: true, IPVSScheduler: "rr", ServiceCIDRs: []string{"10.96.0.0/12"}, Record: "summary"},
				Steps: []Step{{Changes: genObjects(n, 2)}}}
			ch := genObjects(1, 3)[1]
			c.Steps = append(c.Steps, Step{Changes: []Change{ch}})
			runCase(c, mode, false)
			get := func(i int) map[string]int {
				var x struct {
					Counts map[string]int `json:"counts"`
				}
				for _, m := range []map[string]json.RawMessage{c.Steps[i].IPTables, c.Steps[i].NFTables, c.Steps[i].IPVS} {
					for _, v := range m {
						json.Unmarshal(v, &x)
					}
				}
				return x.Counts
			}
			rows = append(rows, row{n, 2, mode, get(0), get(1)})
		}
	}
	return rows
}
