//go:build !kubernetes1.36

package main

import (
	"context"

	v1 "k8s.io/api/core/v1"
	"k8s.io/klog/v2"
	internalcache "k8s.io/kubernetes/pkg/scheduler/backend/cache"
	internalqueue "k8s.io/kubernetes/pkg/scheduler/backend/queue"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	frameworkruntime "k8s.io/kubernetes/pkg/scheduler/framework/runtime"
)

// The calls that differ between releases, from 1.37 on.

func newCache(ctx context.Context) internalcache.Cache {
	return internalcache.New(ctx, nil, false, false)
}

func (w *world) releaseOptions() []frameworkruntime.Option {
	return []frameworkruntime.Option{frameworkruntime.WithMutableSnapshotLister(w.snapshot)}
}

func pop(q *internalqueue.PriorityQueue, logger klog.Logger) *framework.QueuedPodInfo {
	popped, err := q.Pop(logger)
	fatal(err)
	return popped.(*framework.QueuedPodInfo)
}

func addUnschedulable(q *internalqueue.PriorityQueue, logger klog.Logger, pod *framework.QueuedPodInfo) {
	fatal(q.AddUnschedulablePodIfNotPresent(logger, pod, q.SchedulingCycle()))
}

func queued(q *internalqueue.PriorityQueue, pod *v1.Pod) (*framework.QueuedPodInfo, bool) {
	return q.GetPod(pod.Name, pod.Namespace, nil)
}
