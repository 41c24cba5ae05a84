package main

import (
	"fmt"
	"math"
	"sort"

	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"
)

// score fills in the scores of the feasible nodes and the choice among them, and sets r.Result.
func (w *world) score(r *PodResult, pod *v1.Pod, state fwk.CycleState, fi []fwk.NodeInfo) {
	ctx := w.ctx
	// The real scheduler does not score a single feasible node; it is scored here so that tables can be compared.
	if st := w.fw.RunPreScorePlugins(ctx, state, pod, fi); !st.IsSuccess() {
		r.Result = "error"
		r.Message = st.AsError().Error()
		return
	}
	scores, st := w.fw.RunScorePlugins(ctx, state, pod, fi)
	if !st.IsSuccess() {
		r.Result = "error"
		r.Message = st.AsError().Error()
		return
	}
	weighted := map[string]map[string]int64{}
	total := map[string]int64{}
	for _, ns := range scores {
		total[ns.Name] = ns.TotalScore
		for _, ps := range ns.Scores {
			if weighted[ps.Name] == nil {
				weighted[ps.Name] = map[string]int64{}
			}
			weighted[ps.Name][ns.Name] = ps.Score
		}
	}
	r.Score = map[string]ScoreRec{}
	for _, pl := range w.fw.ListPlugins().Score.Enabled {
		if state.GetSkipScorePlugins().Has(pl.Name) {
			r.ScoreSkip = append(r.ScoreSkip, pl.Name)
			continue
		}
		p := w.plugins[pl.Name].(fwk.ScorePlugin)
		list := make(fwk.NodeScoreList, len(fi))
		raw := make([]int64, len(fi))
		norm := make([]int64, len(fi))
		for k, ni := range fi {
			sc, st := p.Score(ctx, state, pod, ni)
			if !st.IsSuccess() {
				panic(st.AsError())
			}
			raw[k] = sc
			list[k] = fwk.NodeScore{Name: ni.Node().Name, Score: sc}
		}
		if e := p.ScoreExtensions(); e != nil {
			if st := e.NormalizeScore(ctx, state, pod, list); !st.IsSuccess() {
				panic(st.AsError())
			}
		}
		for k := range list {
			norm[k] = list[k].Score
			if weighted[pl.Name][list[k].Name] != norm[k]*int64(pl.Weight) {
				panic(fmt.Sprintf("weighted score of %s on %s: %d != %d*%d", pl.Name, list[k].Name, weighted[pl.Name][list[k].Name], norm[k], pl.Weight))
			}
		}
		r.Score[pl.Name] = ScoreRec{Weight: int64(pl.Weight), Raw: compact(raw), Norm: compact(norm)}
	}
	tot := make([]int64, len(fi))
	max := int64(math.MinInt64)
	for k, ni := range fi {
		tot[k] = total[ni.Node().Name]
		if tot[k] > max {
			max = tot[k]
		}
	}
	r.Total = compact(tot)
	for k, ni := range fi {
		if tot[k] == max {
			r.Best = append(r.Best, ni.Node().Name)
		}
	}
	sort.Strings(r.Best)
	r.Chosen = r.Best[0]
	r.Result = "scheduled"
}
