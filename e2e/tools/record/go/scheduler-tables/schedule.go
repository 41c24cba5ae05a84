package main

import (
	"context"
	"sort"
	"time"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
)

func (w *world) schedule(pod *v1.Pod, attempt int) PodResult {
	ctx := w.ctx
	r := PodResult{Pod: key(pod), Attempt: attempt}
	for _, pl := range w.fw.PreEnqueuePlugins() {
		if s := pl.PreEnqueue(ctx, pod); !s.IsSuccess() {
			r.Result = "gated"
			r.Gate = &StatusSet{Plugin: pl.Name(), Code: s.Code().String(), Reasons: s.Reasons()}
			return r
		}
	}
	fatal(w.cache.UpdateSnapshot(w.logger, w.snapshot))
	infos, err := w.snapshot.NodeInfos().List()
	fatal(err)
	if len(infos) == 0 {
		r.Result = "unschedulable"
		r.Message = "no nodes available to schedule pods"
		return r
	}
	infoOf := make([]fwk.NodeInfo, len(w.nodes))
	for _, ni := range infos {
		infoOf[w.nodeIdx[ni.Node().Name]] = ni
	}

	w.filterEach(&r, pod, infos, infoOf)
	state := framework.NewCycleState()
	feasible, diagnosis := w.filter(&r, pod, state, infoOf)
	if r.Result == "error" {
		return r
	}
	if len(feasible) == 0 {
		w.unschedulable(&r, pod, state, diagnosis)
		return r
	}

	fi := make([]fwk.NodeInfo, len(feasible))
	for k, i := range feasible {
		fi[k] = infoOf[i]
	}
	if w.score(&r, pod, state, fi); r.Result == "scheduled" {
		w.bind(&r, pod, state)
	}
	return r
}

func (w *world) bind(r *PodResult, pod *v1.Pod, state fwk.CycleState) {
	ctx := w.ctx
	if st := w.fw.RunReservePluginsReserve(ctx, state, pod, r.Chosen); !st.IsSuccess() {
		r.Result = "reserveFailed"
		r.Message = st.Message()
		w.fw.RunReservePluginsUnreserve(ctx, state, pod, r.Chosen)
		return
	}
	b := pod.DeepCopy()
	b.Spec.NodeName = r.Chosen
	b.Status.NominatedNodeName = ""
	w.clock++
	t := metav1.NewTime(T0.Add(time.Duration(w.clock) * time.Second))
	b.Status.StartTime = &t
	w.queue.DeleteNominatedPodIfExists(pod)
	fatal(w.cache.AddPod(w.logger, b))
	w.bound[string(b.UID)] = b
	fatal(w.factory.Core().V1().Pods().Informer().GetIndexer().Update(b))
	pod.Spec.NodeName = r.Chosen
	pod.Status.NominatedNodeName = ""
}

// runCase schedules the pods of a case in the listed order and then retries, once, those that got a nomination.
func runCase(c *Case) (*Outcome, []string, error) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	w, in, err := newWorld(ctx, c)
	if err != nil {
		return nil, nil, err
	}
	pods := in.incoming
	out := &Outcome{Nodes: append([]string{}, w.nodes...), NodeOrder: []int{}, PopOrder: []string{}, Results: []PodResult{}}
	fatal(w.cache.UpdateSnapshot(w.logger, w.snapshot))
	infos, _ := w.snapshot.NodeInfos().List()
	for _, ni := range infos {
		out.NodeOrder = append(out.NodeOrder, w.nodeIdx[ni.Node().Name])
	}
	if len(pods) > 1 {
		out.PopOrder = popOrder(w, pods)
	}
	byKey := map[string]*v1.Pod{}
	for _, p := range pods {
		byKey[key(p)] = p
	}
	run := func(p *v1.Pod, attempt int) {
		r := w.schedule(p, attempt)
		if r.PostFilter != nil {
			// the nominator follows what the API would say
			if r.PostFilter.Nominated != "" {
				for _, k := range r.PostFilter.Cleared {
					if q := byKey[k]; q != nil {
						w.queue.DeleteNominatedPodIfExists(q)
						q.Status.NominatedNodeName = ""
						fatal(w.factory.Core().V1().Pods().Informer().GetIndexer().Update(q.DeepCopy()))
					}
				}
				fatal(w.factory.Core().V1().Pods().Informer().GetIndexer().Update(p.DeepCopy()))
				pi, err := framework.NewPodInfo(p.DeepCopy())
				fatal(err)
				w.queue.AddNominatedPod(w.logger, pi, &fwk.NominatingInfo{NominatingMode: fwk.ModeOverride, NominatedNodeName: p.Status.NominatedNodeName})
			} else {
				fatal(w.factory.Core().V1().Pods().Informer().GetIndexer().Update(p.DeepCopy()))
			}
		}
		out.Results = append(out.Results, r)
	}
	for _, p := range pods {
		run(p, 1)
	}
	var again []*v1.Pod
	for _, p := range pods {
		if p.Spec.NodeName == "" && p.Status.NominatedNodeName != "" {
			again = append(again, p)
		}
	}
	sort.SliceStable(again, func(i, j int) bool { return *again[i].Spec.Priority > *again[j].Spec.Priority })
	for _, p := range again {
		if p.Status.NominatedNodeName != "" {
			run(p, 2)
		}
	}
	return out, in.warnings, nil
}
