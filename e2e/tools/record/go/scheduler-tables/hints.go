package main

import (
	"context"
	"encoding/json"
	"slices"
	"sort"

	v1 "k8s.io/api/core/v1"
	"k8s.io/component-base/version"
	fwk "k8s.io/kube-scheduler/framework"
)

// actionNames has each single action; they are the bits of fwk.All.
var actionNames = func() (all []fwk.ActionType) {
	for action := fwk.Add; action <= fwk.All; action <<= 1 {
		all = append(all, action)
	}
	return all
}()

func actions(a fwk.ActionType) []string {
	if a&fwk.Update == fwk.Update {
		out := []string{}
		if a&fwk.Add != 0 {
			out = append(out, "Add")
		}
		if a&fwk.Delete != 0 {
			out = append(out, "Delete")
		}
		return append(out, "Update")
	}
	var out []string
	for _, n := range actionNames {
		if a&n != 0 {
			out = append(out, n.String())
		}
	}
	return out
}

// A scenario is an event that happens while a Pod waits for one plugin.
type scenario struct {
	Plugin   string          `json:"plugin"`
	About    string          `json:"about"`
	Resource string          `json:"resource"`
	Action   string          `json:"action"`
	Pod      json.RawMessage `json:"pod"`
	Old      json.RawMessage `json:"old"`
	New      json.RawMessage `json:"new"`
	Hint     string          `json:"hint"`
}

func objectOrNil(raw json.RawMessage) any {
	if raw == nil || string(raw) == "null" {
		return nil
	}
	object, err := decode(raw)
	fatal(err)
	return object
}

func (w *world) hintFor(s scenario, registered []fwk.ClusterEventWithHint) string {
	action := actionNames[slices.IndexFunc(actionNames, func(a fwk.ActionType) bool { return a.String() == s.Action })]
	hint := "NotRegistered"
	for _, e := range registered {
		if string(e.Event.Resource) != s.Resource || e.Event.ActionType&action == 0 {
			continue
		}
		if e.QueueingHintFn == nil {
			return "Queue (no hint function)"
		}
		h, err := e.QueueingHintFn(w.logger, objectOrNil(s.Pod).(*v1.Pod), objectOrNil(s.Old), objectOrNil(s.New))
		if hint = h.String(); err != nil {
			hint = "Queue (error: " + err.Error() + ")"
		}
		if hint == "Queue" {
			break
		}
	}
	return hint
}

// hintTable lists the events that each plugin waits for, its hint in each scenario, and the back-off.
func hintTable(scenarios []scenario) any {
	w := worldOf(
		`{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a", "labels": {"kubernetes.io/hostname": "a", "topology.kubernetes.io/zone": "z"}}}`,
		`{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "default"}}`,
		`{"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "wait"}, "provisioner": "csi.example.com", "volumeBindingMode": "WaitForFirstConsumer"}`,
	)
	type ev struct {
		Resource string   `json:"resource"`
		Actions  []string `json:"actions"`
		HasHint  bool     `json:"hint"`
	}
	type row struct {
		Plugin string `json:"plugin"`
		Events []ev   `json:"events"`
	}
	var rows []row
	reg := map[string][]fwk.ClusterEventWithHint{}
	for _, e := range w.fw.EnqueueExtensions() {
		evs, err := e.EventsToRegister(context.Background())
		fatal(err)
		reg[e.Name()] = evs
		r := row{Plugin: e.Name(), Events: []ev{}}
		for _, x := range evs {
			r.Events = append(r.Events, ev{string(x.Event.Resource), actions(x.Event.ActionType), x.QueueingHintFn != nil})
		}
		rows = append(rows, r)
	}
	sort.Slice(rows, func(i, j int) bool { return rows[i].Plugin < rows[j].Plugin })
	for i, s := range scenarios {
		scenarios[i].Hint = w.hintFor(s, reg[s.Plugin])
	}
	return map[string]any{"version": version.Get().GitVersion, "events": rows, "scenarios": scenarios, "backoff": measureBackoff(w)}
}
