package main

import (
	"context"
	"encoding/json"
	"fmt"
	"sort"
	"time"

	v1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/client-go/tools/events"
	resourceslicetracker "k8s.io/dynamic-resource-allocation/resourceslice/tracker"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	schedconfig "k8s.io/kubernetes/pkg/scheduler/apis/config"
	schedscheme "k8s.io/kubernetes/pkg/scheduler/apis/config/scheme"
	internalcache "k8s.io/kubernetes/pkg/scheduler/backend/cache"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	frameworkplugins "k8s.io/kubernetes/pkg/scheduler/framework/plugins"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/dynamicresources"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/nodevolumelimits"
	frameworkruntime "k8s.io/kubernetes/pkg/scheduler/framework/runtime"
	"k8s.io/kubernetes/pkg/scheduler/metrics"
	"k8s.io/kubernetes/pkg/scheduler/util/assumecache"
)

type world struct {
	ctx      context.Context
	client   *fake.Clientset
	factory  informers.SharedInformerFactory
	cache    internalcache.Cache
	snapshot *internalcache.Snapshot
	queue    *nominations
	fw       framework.Framework
	plugins  map[string]fwk.Plugin
	logger   klog.Logger

	nodeIdx map[string]int
	nodes   []string
	bound   map[string]*v1.Pod // uid -> pod in cache
	pdbs    []*policyv1.PodDisruptionBudget
	clock   int
}

func profileOf(configuration json.RawMessage) *schedconfig.KubeSchedulerProfile {
	if configuration == nil {
		configuration = []byte(`{"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration"}`)
	}
	decoded, _, err := schedscheme.Codecs.UniversalDecoder().Decode(configuration, nil, nil)
	fatal(err)
	return &decoded.(*schedconfig.KubeSchedulerConfiguration).Profiles[0]
}

// startFramework builds the plugins of a profile over the world's client and snapshot.
func (w *world) startFramework(profile *schedconfig.KubeSchedulerProfile) error {
	ctx := w.ctx
	claimInformer := w.factory.Resource().V1().ResourceClaims().Informer()
	claimCache := assumecache.NewAssumeCache(w.logger, claimInformer, "ResourceClaim", "", nil)
	tracker, err := resourceslicetracker.StartTracker(ctx, resourceslicetracker.Options{
		SliceInformer: w.factory.Resource().V1().ResourceSlices(),
		KubeClient:    w.client,
	})
	if err != nil {
		return err
	}
	dra := dynamicresources.NewDRAManager(ctx, claimCache, tracker, w.factory)
	csi := nodevolumelimits.NewCSIManager(w.factory.Storage().V1().CSINodes().Lister())

	registry := frameworkruntime.Registry{}
	for name, factory := range frameworkplugins.NewInTreeRegistry() {
		registry[name] = func(ctx context.Context, cfg runtime.Object, h fwk.Handle) (fwk.Plugin, error) {
			pl, err := factory(ctx, cfg, h)
			if err == nil {
				w.plugins[name] = pl
			}
			return pl, err
		}
	}
	recorder := metrics.NewMetricsAsyncRecorder(1000, time.Hour, ctx.Done())
	options := append(w.releaseOptions(),
		frameworkruntime.WithClientSet(w.client),
		frameworkruntime.WithInformerFactory(w.factory),
		frameworkruntime.WithSharedDRAManager(dra),
		frameworkruntime.WithSharedCSIManager(csi),
		frameworkruntime.WithSnapshotSharedLister(w.snapshot),
		frameworkruntime.WithMetricsRecorder(recorder),
		frameworkruntime.WithWaitingPods(frameworkruntime.NewWaitingPodsMap()),
		frameworkruntime.WithPodsInPreBind(frameworkruntime.NewPodsInPreBindMap()),
		frameworkruntime.WithEventRecorder(&events.FakeRecorder{}),
		frameworkruntime.WithParallelism(2),
		frameworkruntime.WithPodGroupManager(w.cache),
	)
	w.fw, err = frameworkruntime.NewFramework(ctx, registry, profile, options...)
	if err != nil {
		return err
	}
	w.queue = &nominations{}
	w.fw.SetPodNominator(w.queue)

	return nil
}

func newWorld(ctx context.Context, c *Case) (*world, *cluster, error) {
	in, err := readCluster(c)
	if err != nil {
		return nil, nil, err
	}
	w := &world{ctx: ctx, plugins: map[string]fwk.Plugin{}, nodeIdx: map[string]int{}, bound: map[string]*v1.Pod{}, pdbs: in.pdbs, logger: klog.FromContext(ctx)}
	w.client = fake.NewSimpleClientset(in.objects...)
	w.factory = informers.NewSharedInformerFactory(w.client, 0)
	w.snapshot = internalcache.NewEmptySnapshot()
	w.cache = newCache(ctx)

	if err := w.startFramework(profileOf(c.Configuration)); err != nil {
		return nil, nil, err
	}
	nodes := in.nodes
	w.factory.Start(ctx.Done())
	w.factory.WaitForCacheSync(ctx.Done())
	if in.hasVolumes {
		time.Sleep(60 * time.Millisecond) // the volume assume caches fill from informer events
	}
	sort.Slice(nodes, func(i, j int) bool { return nodes[i].Name < nodes[j].Name })
	for i, n := range nodes {
		w.nodeIdx[n.Name] = i
		w.nodes = append(w.nodes, n.Name)
		w.cache.AddNode(w.logger, n)
	}
	for _, p := range in.existing {
		if p.Spec.NodeName == "" {
			return nil, nil, fmt.Errorf("%s: existing pod %s has no nodeName", c.Name, p.Name)
		}
		fatal(w.cache.AddPod(w.logger, p))
		w.bound[string(p.UID)] = p
	}
	for _, p := range in.incoming {
		if p.Status.NominatedNodeName != "" {
			pi, err := framework.NewPodInfo(p)
			fatal(err)
			w.queue.AddNominatedPod(w.logger, pi, &fwk.NominatingInfo{NominatingMode: fwk.ModeOverride, NominatedNodeName: p.Status.NominatedNodeName})
		}
	}
	return w, in, nil
}
