package main

import (
	"encoding/json"
)

type Config struct {
	IPFamilies         []string          `json:"ipFamilies"`
	NodeName           string            `json:"nodeName"`
	NodeIPs            map[string]string `json:"nodeIPs"`
	Interfaces         []Iface           `json:"interfaces"`
	NodeLabels         map[string]string `json:"nodeLabels,omitempty"`
	DetectLocalMode    string            `json:"detectLocalMode"`
	ClusterCIDRs       []string          `json:"clusterCIDRs,omitempty"`
	PodCIDRs           []string          `json:"podCIDRs,omitempty"`
	BridgeInterface    string            `json:"bridgeInterface,omitempty"`
	InterfacePrefix    string            `json:"interfaceNamePrefix,omitempty"`
	MasqueradeAll      bool              `json:"masqueradeAll"`
	MasqueradeBit      int               `json:"masqueradeBit"`
	LocalhostNodePorts bool              `json:"localhostNodePorts"`
	NodePortAddresses  []string          `json:"nodePortAddresses"`
	ServiceCIDRs       []string          `json:"serviceCIDRs"`
	NFAcct             bool              `json:"nfacct"`
	ConntrackLiberal   bool              `json:"conntrackTCPBeLiberal"`
	IPVSScheduler      string            `json:"ipvsScheduler"`
	IPVSStrictARP      bool              `json:"ipvsStrictARP"`
	Record             string            `json:"record,omitempty"`
	Samples            []string          `json:"samples,omitempty"`
}

type Iface struct {
	Name      string   `json:"name"`
	Addresses []string `json:"addresses"`
}

type Change struct {
	Op     string          `json:"op"`
	Object json.RawMessage `json:"object,omitempty"`
	Note   string          `json:"note,omitempty"`
}

type Step struct {
	About    string                     `json:"about"`
	Changes  []Change                   `json:"changes"`
	IPTables map[string]json.RawMessage `json:"iptables,omitempty"`
	NFTables map[string]json.RawMessage `json:"nftables,omitempty"`
	IPVS     map[string]json.RawMessage `json:"ipvs,omitempty"`
	Health   []HealthResult             `json:"healthCheckNodePorts,omitempty"`
}

type Case struct {
	Name   string   `json:"name"`
	About  string   `json:"about"`
	Modes  []string `json:"modes,omitempty"`
	Config Config   `json:"config"`
	Steps  []Step   `json:"steps"`
}

type Tables struct {
	Filter string `json:"filter"`
	NAT    string `json:"nat"`
}

type IPTState struct {
	FullSync bool           `json:"fullSync"`
	Ensured  []string       `json:"ensured,omitempty"`
	Written  *Tables        `json:"written,omitempty"`
	Save     *Tables        `json:"save,omitempty"`
	Raw      *Tables        `json:"state,omitempty"`
	Counts   map[string]int `json:"counts"`
	Sysctl   map[string]int `json:"sysctl,omitempty"`
	Error    string         `json:"error,omitempty"`
}

type NFTState struct {
	FullSync     bool           `json:"fullSync"`
	Transactions []string       `json:"transactions"`
	State        string         `json:"state,omitempty"`
	List         string         `json:"list,omitempty"`
	Counts       map[string]int `json:"counts"`
	Error        string         `json:"error,omitempty"`
}

type RealServer struct {
	Address string `json:"address"`
	Port    int    `json:"port"`
	Weight  int    `json:"weight"`
}
type VirtualServer struct {
	Address     string       `json:"address"`
	Port        int          `json:"port"`
	Protocol    string       `json:"protocol"`
	Scheduler   string       `json:"scheduler"`
	Flags       uint32       `json:"flags"`
	FlagNames   []string     `json:"flagNames,omitempty"`
	Timeout     uint32       `json:"timeout"`
	RealServers []RealServer `json:"realServers"`
}
type IPSetDump struct {
	Type    string   `json:"type"`
	Entries []string `json:"entries"`
}
type IPVSState struct {
	VirtualServers []VirtualServer      `json:"virtualServers,omitempty"`
	IPSets         map[string]IPSetDump `json:"ipsets,omitempty"`
	DummyAddresses []string             `json:"kubeIpvs0Addresses,omitempty"`
	Calls          []string             `json:"calls,omitempty"`
	Ensured        []string             `json:"ensured,omitempty"`
	Written        *Tables              `json:"written,omitempty"`
	Save           *Tables              `json:"save,omitempty"`
	SaveError      string               `json:"saveError,omitempty"`
	Sysctl         map[string]int       `json:"sysctl,omitempty"`
	Counts         map[string]int       `json:"counts"`
	Error          string               `json:"error,omitempty"`
}

type HealthResult struct {
	Port   int               `json:"port"`
	Status int               `json:"status"`
	Body   string            `json:"body"`
	Header map[string]string `json:"header,omitempty"`
}
