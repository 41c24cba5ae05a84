package main

import (
	"encoding/json"
	"sort"
	"strings"

	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/apis/core/validation"
)

// Case is one input: a cluster, and the pods to schedule in the listed order.
type Case struct {
	Name string `json:"name"`
	// A KubeSchedulerConfiguration; absent: the defaults.
	Configuration json.RawMessage   `json:"configuration"`
	Objects       []json.RawMessage `json:"objects"`
	Pods          []json.RawMessage `json:"pods"`
}

// StatusSet is one distinct answer and the nodes (by index) which got it.
type StatusSet struct {
	Plugin  string   `json:"plugin,omitempty"`
	Code    string   `json:"code"`
	Reasons []string `json:"reasons,omitempty"`
	Nodes   []int    `json:"nodes,omitempty"`
}

type PreFilterRec struct {
	Plugin  string   `json:"plugin"`
	Code    string   `json:"code"`
	Reasons []string `json:"reasons,omitempty"`
	Nodes   []string `json:"nodes,omitempty"`
}

type ScoreRec struct {
	Weight int64 `json:"weight"`
	Raw    any   `json:"raw"`
	Norm   any   `json:"norm"`
}

type CandidateRec struct {
	Node          string   `json:"node"`
	Victims       []string `json:"victims"`
	PDBViolations int64    `json:"pdbViolations"`
	HighestPrio   int64    `json:"highestPriority"`
	SumPrio       int64    `json:"sumPriorities"`
	Count         int      `json:"count"`
	Earliest      string   `json:"earliestStart"`
}

type PostFilterRec struct {
	Eligible   bool           `json:"eligible"`
	Reason     string         `json:"reason,omitempty"`
	Potential  []int          `json:"potential"`
	Candidates []CandidateRec `json:"candidates,omitempty"`
	Rejected   []StatusSet    `json:"rejected,omitempty"`
	DecidedBy  string         `json:"decidedBy,omitempty"`
	Ties       []string       `json:"ties,omitempty"`
	Nominated  string         `json:"nominated,omitempty"`
	Victims    []string       `json:"victims,omitempty"`
	Cleared    []string       `json:"clearedNominations,omitempty"`
}

type PodResult struct {
	Pod         string                 `json:"pod"`
	Attempt     int                    `json:"attempt"`
	Result      string                 `json:"result"`
	Gate        *StatusSet             `json:"gate,omitempty"`
	PreSkip     []string               `json:"preFilterSkipped,omitempty"`
	PreFilter   []PreFilterRec         `json:"preFilter,omitempty"`
	PreFilterBy []string               `json:"restrictedTo,omitempty"`
	FirstFail   []StatusSet            `json:"firstFail,omitempty"`
	Filter      map[string][]StatusSet `json:"filter,omitempty"`
	Feasible    any                    `json:"feasible,omitempty"`
	Nominated   []string               `json:"nominatedConsidered,omitempty"`
	Shortcut    bool                   `json:"nominatedShortcut,omitempty"`
	ScoreSkip   []string               `json:"scoreSkipped,omitempty"`
	Score       map[string]ScoreRec    `json:"score,omitempty"`
	Total       any                    `json:"total,omitempty"`
	Best        []string               `json:"best,omitempty"`
	Chosen      string                 `json:"chosen,omitempty"`
	Message     string                 `json:"message,omitempty"`
	Unsched     []string               `json:"unschedulablePlugins,omitempty"`
	PostFilter  *PostFilterRec         `json:"postFilter,omitempty"`
}

type Outcome struct {
	Nodes     []string    `json:"nodes"`
	NodeOrder []int       `json:"snapshotOrder"`
	PopOrder  []string    `json:"popOrder"`
	Results   []PodResult `json:"results"`
}

// reasons sorts those of scalar resources, which come out of a Go map in any order.
func reasons(s *fwk.Status) []string {
	out := append([]string{}, s.Reasons()...)
	scalar := func(r string) bool {
		return strings.HasPrefix(r, "Insufficient ") && (strings.Contains(r, "/") || strings.Contains(r, "hugepages-"))
	}
	for i, r := range out {
		if scalar(r) {
			sort.Strings(out[i:])
			break
		}
	}
	return out
}

func groupStatuses(m map[int]*fwk.Status, withPlugin bool) []StatusSet {
	byKey := map[string]*StatusSet{}
	var keys []string
	idx := make([]int, 0, len(m))
	for i := range m {
		idx = append(idx, i)
	}
	sort.Ints(idx)
	for _, i := range idx {
		s := m[i]
		k := s.Code().String() + "|" + strings.Join(reasons(s), "|")
		if withPlugin {
			k = s.Plugin() + "|" + k
		}
		if byKey[k] == nil {
			r := &StatusSet{Code: s.Code().String(), Reasons: reasons(s)}
			if withPlugin {
				r.Plugin = s.Plugin()
			}
			byKey[k] = r
			keys = append(keys, k)
		}
		byKey[k].Nodes = append(byKey[k].Nodes, i)
	}
	var out []StatusSet
	for _, k := range keys {
		out = append(out, *byKey[k])
	}
	return out
}

// compact writes a column as one number when every value is equal.
func compact(v []int64) any {
	if len(v) == 0 {
		return v
	}
	for _, x := range v {
		if x != v[0] {
			return v
		}
	}
	return v[0]
}

func (w *world) feasibleCol(idx []int) any {
	if len(idx) == len(w.nodes) && len(idx) > 0 {
		return "all"
	}
	if idx == nil {
		return []int{}
	}
	return idx
}

func key(p *v1.Pod) string { return p.Namespace + "/" + p.Name }

func podNames(ps []*v1.Pod) []string {
	out := []string{}
	for _, p := range ps {
		out = append(out, key(p))
	}
	return out
}

func truncate(s string) string {
	if len(s) <= validation.NoteLengthLimit {
		return s
	}
	return s[:validation.NoteLengthLimit-4] + " ..."
}
