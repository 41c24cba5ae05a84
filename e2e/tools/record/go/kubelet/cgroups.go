package main

// Answers for cgroups that do not exist, so that a Pod can be resized in place.

import (
	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/klog/v2"
	"k8s.io/kubernetes/pkg/kubelet/cm"
)

type withoutCgroups struct{ cm.ContainerManager }

func (withoutCgroups) GetCapacity(bool) v1.ResourceList {
	return v1.ResourceList{v1.ResourceEphemeralStorage: *resource.NewQuantity(diskBytes, resource.BinarySI)}
}

func (w withoutCgroups) NewPodContainerManager() cm.PodContainerManager {
	return podCgroups{w.ContainerManager.NewPodContainerManager()}
}

type podCgroups struct{ cm.PodContainerManager }

func (podCgroups) GetPodCgroupMemoryUsage(*v1.Pod) (uint64, error) { return containerBytes, nil }

func (podCgroups) SetPodCgroupConfig(klog.Logger, *v1.Pod, *cm.ResourceConfig) error { return nil }

func (podCgroups) GetPodCgroupConfig(p *v1.Pod, _ v1.ResourceName) (*cm.ResourceConfig, error) {
	none, period, shares := int64(-1), uint64(100000), uint64(cm.MinShares)
	c := cm.ResourceConfigForPod(p, true, period, false, "")
	if c.Memory == nil {
		c.Memory = &none
	}
	if c.CPUQuota == nil {
		c.CPUQuota = &none
	}
	if c.CPUPeriod == nil {
		c.CPUPeriod = &period
	}
	if c.CPUShares == nil {
		c.CPUShares = &shares
	}
	return c, nil
}
