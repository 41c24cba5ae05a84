package main

import (
	"context"
	"encoding/json"

	"k8s.io/component-base/version"
	schedconfig "k8s.io/kubernetes/pkg/scheduler/apis/config"
)

// worldOf returns a world with the default profile and these objects, written as JSON.
func worldOf(objects ...string) *world {
	c := &Case{}
	for _, object := range objects {
		c.Objects = append(c.Objects, json.RawMessage(object))
	}
	w, _, err := newWorld(context.Background(), c)
	fatal(err)
	fatal(w.cache.UpdateSnapshot(w.logger, w.snapshot))
	return w
}

type pluginRow struct {
	Plugin string   `json:"plugin"`
	Weight int32    `json:"weight,omitempty"`
	Points []string `json:"points"`
}

func points(p *schedconfig.Plugins) map[string][]schedconfig.Plugin {
	return map[string][]schedconfig.Plugin{
		"PreEnqueue": p.PreEnqueue.Enabled, "QueueSort": p.QueueSort.Enabled, "PreFilter": p.PreFilter.Enabled, "Filter": p.Filter.Enabled, "PostFilter": p.PostFilter.Enabled,
		"PreScore": p.PreScore.Enabled, "Score": p.Score.Enabled, "Reserve": p.Reserve.Enabled, "Permit": p.Permit.Enabled, "PreBind": p.PreBind.Enabled, "Bind": p.Bind.Enabled, "PostBind": p.PostBind.Enabled,
	}
}

var pointOrder = []string{"PreEnqueue", "QueueSort", "PreFilter", "Filter", "PostFilter", "PreScore", "Score", "Reserve", "Permit", "PreBind", "Bind", "PostBind"}

// pluginTable lists the default plugins with their extension points, weights and arguments.
func pluginTable() any {
	w := worldOf()
	by := points(w.fw.ListPlugins())
	order := map[string][]string{}
	prof := profileOf(nil)
	var rows []pluginRow
	for _, m := range prof.Plugins.MultiPoint.Enabled {
		row := pluginRow{Plugin: m.Name}
		for _, pt := range pointOrder {
			for _, x := range by[pt] {
				if x.Name == m.Name {
					row.Points = append(row.Points, pt)
					if pt == "Score" {
						row.Weight = x.Weight
					}
				}
			}
		}
		rows = append(rows, row)
	}
	for _, pt := range pointOrder {
		for _, x := range by[pt] {
			order[pt] = append(order[pt], x.Name)
		}
	}
	args := map[string]any{}
	for _, c := range prof.PluginConfig {
		b, err := json.Marshal(c.Args)
		fatal(err)
		var m map[string]any
		fatal(json.Unmarshal(b, &m))
		delete(m, "TypeMeta")
		args[c.Name] = m
	}
	return map[string]any{"version": version.Get().GitVersion, "plugins": rows, "order": order, "args": args}
}
