package main

import (
	"math"
	"sort"
	"strings"
	"time"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	extenderv1 "k8s.io/kube-scheduler/extender/v1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/defaultpreemption"
	schedutil "k8s.io/kubernetes/pkg/scheduler/util"
)

func (w *world) unschedulable(r *PodResult, pod *v1.Pod, state fwk.CycleState, d framework.Diagnosis) {
	ctx := w.ctx
	r.Result = "unschedulable"
	dp := w.plugins["DefaultPreemption"].(*defaultpreemption.DefaultPreemption)
	pf := &PostFilterRec{Potential: []int{}}
	r.PostFilter = pf
	pf.Eligible, pf.Reason = dp.PodEligibleToPreemptOthers(ctx, pod, d.NodeToStatus.Get(pod.Status.NominatedNodeName))
	potential, err := d.NodeToStatus.NodesForStatusCode(w.snapshot.NodeInfos(), fwk.Unschedulable)
	fatal(err)
	for _, ni := range potential {
		pf.Potential = append(pf.Potential, w.nodeIdx[ni.Node().Name])
	}
	sort.Ints(pf.Potential)
	finish := func(msg string) {
		d.PostFilterMsg = msg
		fe := &framework.FitError{Pod: pod, NumAllNodes: w.snapshot.NumNodesInPlacement(), Diagnosis: d}
		r.Message = truncate(fe.Error())
		r.Unsched = sets.List(d.UnschedulablePlugins)
	}
	if pf.Eligible && len(potential) > 0 {
		cands, statuses, err := dp.Evaluator.DryRunPreemption(ctx, state, pod, potential, w.pdbs, 0, int32(len(potential)))
		if len(cands) > 0 {
			sort.Slice(cands, func(i, j int) bool { return cands[i].Name() < cands[j].Name() })
			m := map[string]*extenderv1.Victims{}
			for _, c := range cands {
				v := c.Victims()
				m[c.Name()] = v
				rec := CandidateRec{Node: c.Name(), Victims: podNames(v.Pods), PDBViolations: v.NumPDBViolations, Count: len(v.Pods)}
				rec.HighestPrio = int64(*v.Pods[0].Spec.Priority)
				for _, p := range v.Pods {
					rec.SumPrio += int64(*p.Spec.Priority) + int64(math.MaxInt32) + 1
				}
				rec.Earliest = schedutil.GetEarliestPodStartTime(v).UTC().Format(time.RFC3339)
				pf.Candidates = append(pf.Candidates, rec)
			}
			bad := map[int]*fwk.Status{}
			statuses.ForEachExplicitNode(func(n string, st *fwk.Status) { bad[w.nodeIdx[n]] = st })
			pf.Rejected = groupStatuses(bad, false)
			pf.DecidedBy, pf.Ties = decide(pf.Candidates)
			best := dp.Evaluator.SelectCandidate(ctx, cands)
			ok := false
			for _, t := range pf.Ties {
				ok = ok || t == best.Name()
			}
			if !ok {
				panic("SelectCandidate chose " + best.Name() + " outside of " + strings.Join(pf.Ties, ","))
			}
			pf.Nominated = pf.Ties[0]
			pf.Victims = podNames(m[pf.Nominated].Pods)
			finish("")
			// Victims leave at once; the preemptor keeps its nomination.
			for _, v := range m[pf.Nominated].Pods {
				p := w.bound[string(v.UID)]
				fatal(w.cache.RemovePod(w.logger, p))
				delete(w.bound, string(v.UID))
			}
			for _, np := range w.queue.NominatedPodsForNode(pf.Nominated) {
				q := np.GetPod()
				if *q.Spec.Priority < *pod.Spec.Priority {
					pf.Cleared = append(pf.Cleared, key(q))
				}
			}
			pod.Status.NominatedNodeName = pf.Nominated
			return
		}
		if err != nil {
			panic(err)
		}
		bad := map[int]*fwk.Status{}
		statuses.ForEachExplicitNode(func(n string, st *fwk.Status) { bad[w.nodeIdx[n]] = st })
		pf.Rejected = groupStatuses(bad, false)
	}
	// No candidate: the real PostFilter has no side effect and gives the message.
	res, st := w.fw.RunPostFilterPlugins(ctx, state, pod, d.NodeToStatus)
	if st.IsSuccess() {
		panic("PostFilter succeeded without a candidate")
	}
	finish(st.Message())
	if res != nil && res.NominatingInfo.Mode() == fwk.ModeOverride && pod.Status.NominatedNodeName != "" {
		pf.Cleared = append(pf.Cleared, key(pod))
		w.queue.DeleteNominatedPodIfExists(pod)
		pod.Status.NominatedNodeName = ""
	}
}

// decide applies the order of choice and says which rule left one node, or which nodes stay tied.
func decide(c []CandidateRec) (string, []string) {
	cur := append([]CandidateRec{}, c...)
	names := func() []string {
		var o []string
		for _, x := range cur {
			o = append(o, x.Node)
		}
		sort.Strings(o)
		return o
	}
	if len(cur) == 1 {
		return "onlyCandidate", names()
	}
	rules := []struct {
		name string
		f    func(CandidateRec) int64
	}{
		{"fewestPDBViolations", func(x CandidateRec) int64 { return -x.PDBViolations }},
		{"lowestHighestPriority", func(x CandidateRec) int64 { return -x.HighestPrio }},
		{"lowestSumOfPriorities", func(x CandidateRec) int64 { return -x.SumPrio }},
		{"fewestVictims", func(x CandidateRec) int64 { return -int64(x.Count) }},
		{"latestEarliestStart", func(x CandidateRec) int64 {
			t, err := time.Parse(time.RFC3339, x.Earliest)
			fatal(err)
			return t.UnixNano()
		}},
	}
	for _, rule := range rules {
		best := int64(math.MinInt64)
		var next []CandidateRec
		for _, x := range cur {
			v := rule.f(x)
			if v > best {
				best, next = v, nil
			}
			if v == best {
				next = append(next, x)
			}
		}
		cur = next
		if len(cur) == 1 {
			return rule.name, names()
		}
	}
	return "tie", names()
}
