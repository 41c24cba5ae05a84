package main

import (
	"fmt"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
)

// filterEach runs every PreFilter, then every Filter on every node, whatever failed before.
func (w *world) filterEach(r *PodResult, pod *v1.Pod, infos, infoOf []fwk.NodeInfo) {
	ctx := w.ctx
	indep := framework.NewCycleState()
	preFailed := map[string]bool{}
	skip := sets.New[string]()
	plugins := w.fw.ListPlugins()
	for _, pl := range plugins.PreFilter.Enabled {
		p := w.plugins[pl.Name].(fwk.PreFilterPlugin)
		res, s := p.PreFilter(ctx, indep, pod, infos)
		rec := PreFilterRec{Plugin: pl.Name, Code: s.Code().String()}
		switch {
		case s.IsSkip():
			skip.Insert(pl.Name)
			r.PreSkip = append(r.PreSkip, pl.Name)
			continue
		case !s.IsSuccess():
			preFailed[pl.Name] = true
			rec.Reasons = s.Reasons()
		default:
			if !res.AllNodes() {
				rec.Nodes = sets.List(res.NodeNames)
			}
		}
		r.PreFilter = append(r.PreFilter, rec)
	}
	indep.SetSkipFilterPlugins(skip)
	for _, pl := range plugins.Filter.Enabled {
		if skip.Has(pl.Name) || preFailed[pl.Name] {
			continue
		}
		p := w.plugins[pl.Name].(fwk.FilterPlugin)
		bad := map[int]*fwk.Status{}
		for i, ni := range infoOf {
			if s := p.Filter(ctx, indep, pod, ni); !s.IsSuccess() {
				bad[i] = s
			}
		}
		if len(bad) > 0 {
			if r.Filter == nil {
				r.Filter = map[string][]StatusSet{}
			}
			r.Filter[pl.Name] = groupStatuses(bad, false)
		}
	}
}

// filter is the scheduler's own pass. It returns the indices of the feasible nodes, or sets r.Result.
func (w *world) filter(r *PodResult, pod *v1.Pod, state fwk.CycleState, infoOf []fwk.NodeInfo) (feasible []int, diagnosis framework.Diagnosis) {
	ctx := w.ctx
	diagnosis = framework.Diagnosis{NodeToStatus: framework.NewDefaultNodeToStatus()}
	preRes, s, by := w.fw.RunPreFilterPlugins(ctx, state, pod)
	diagnosis.UnschedulablePlugins = by
	if !s.IsSuccess() {
		if !s.IsRejected() {
			r.Result = "error"
			r.Message = s.AsError().Error()
			return
		}
		diagnosis.NodeToStatus.SetAbsentNodesStatus(s)
		diagnosis.PreFilterMsg = s.Message()
		diagnosis.AddPluginStatus(s)
	} else {
		done := false
		if nn := pod.Status.NominatedNodeName; nn != "" {
			if i, ok := w.nodeIdx[nn]; ok {
				st := w.fw.RunFilterPluginsWithNominatedPods(ctx, state, pod, infoOf[i])
				if st.IsSuccess() {
					feasible, done, r.Shortcut = []int{i}, true, true
				} else {
					diagnosis.NodeToStatus.Set(nn, st)
					diagnosis.AddPluginStatus(st)
				}
			}
		}
		if !done {
			eval := map[int]bool{}
			if !preRes.AllNodes() {
				for n := range preRes.NodeNames {
					if i, ok := w.nodeIdx[n]; ok {
						eval[i] = true
					}
				}
				diagnosis.NodeToStatus.SetAbsentNodesStatus(fwk.NewStatus(fwk.UnschedulableAndUnresolvable, fmt.Sprintf("node(s) didn't satisfy plugin(s) %v", sets.List(by))))
				r.PreFilterBy = sets.List(preRes.NodeNames)
			}
			bad := map[int]*fwk.Status{}
			for i, ni := range infoOf {
				if !preRes.AllNodes() && !eval[i] {
					continue
				}
				for _, np := range w.queue.NominatedPodsForNode(ni.Node().Name) {
					r.Nominated = append(r.Nominated, ni.Node().Name+"<-"+key(np.GetPod()))
				}
				st := w.fw.RunFilterPluginsWithNominatedPods(ctx, state, pod, ni)
				if st.IsSuccess() {
					feasible = append(feasible, i)
					continue
				}
				if st.Code() == fwk.Error {
					r.Result = "error"
					r.Message = st.AsError().Error()
					return
				}
				bad[i] = st
				diagnosis.NodeToStatus.Set(ni.Node().Name, st)
				diagnosis.AddPluginStatus(st)
			}
			r.FirstFail = groupStatuses(bad, true)
		}
	}
	if !r.Shortcut {
		r.Feasible = w.feasibleCol(feasible)
	} else {
		r.Feasible = feasible
	}
	return
}
