package main

import (
	"fmt"
	"sort"
	"strings"
	"time"

	v1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
	_ "k8s.io/kubernetes/pkg/apis/apps/install"
	api "k8s.io/kubernetes/pkg/apis/core"
	_ "k8s.io/kubernetes/pkg/apis/core/install"
	"k8s.io/kubernetes/pkg/apis/core/validation"
	_ "k8s.io/kubernetes/pkg/apis/policy/install"
	_ "k8s.io/kubernetes/pkg/apis/scheduling/install"
	_ "k8s.io/kubernetes/pkg/apis/storage/install"
)

// T0 is the moment at which every case begins.
var T0 = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

func decode(raw []byte) (runtime.Object, error) {
	obj, _, err := legacyscheme.Codecs.UniversalDeserializer().Decode(raw, nil, nil)
	return obj, err
}

var priorityOf = map[string]schedulingv1.PriorityClass{
	"system-cluster-critical": {Value: 2000000000},
	"system-node-critical":    {Value: 2000001000},
}

// admitPod does what the API server would do to a pod before the scheduler sees it.
func admitPod(p *v1.Pod, classes map[string]schedulingv1.PriorityClass, n int) error {
	if p.Namespace == "" {
		p.Namespace = "default"
	}
	if p.UID == "" {
		p.UID = types.UID("uid-" + p.Namespace + "-" + p.Name)
	}
	if p.CreationTimestamp.IsZero() {
		p.CreationTimestamp = metav1.NewTime(T0.Add(time.Duration(n) * time.Second))
	}
	if p.Spec.Priority == nil {
		var pc *schedulingv1.PriorityClass
		if p.Spec.PriorityClassName != "" {
			c, ok := classes[p.Spec.PriorityClassName]
			if !ok {
				return fmt.Errorf("no PriorityClass with name %v was found", p.Spec.PriorityClassName)
			}
			pc = &c
		} else {
			for name := range classes {
				c := classes[name]
				if c.GlobalDefault && (pc == nil || c.Value < pc.Value) {
					pc = &c
					p.Spec.PriorityClassName = name
				}
			}
		}
		prio := int32(0)
		policy := v1.PreemptLowerPriority
		if pc != nil {
			prio = pc.Value
			if pc.PreemptionPolicy != nil {
				policy = *pc.PreemptionPolicy
			}
		}
		p.Spec.Priority = &prio
		if p.Spec.PreemptionPolicy == nil {
			p.Spec.PreemptionPolicy = &policy
		}
	}
	legacyscheme.Scheme.Default(p)
	if p.Spec.NodeName != "" && p.Status.StartTime == nil {
		t := metav1.NewTime(T0.Add(-time.Hour))
		p.Status.StartTime = &t
	}
	return nil
}

func validatePod(p *v1.Pod) []string {
	var in api.Pod
	if err := legacyscheme.Scheme.Convert(p, &in, nil); err != nil {
		return []string{err.Error()}
	}
	// serviceAccountName is filled by admission in a real cluster
	var out []string
	for _, e := range validation.ValidatePodCreate(&in, validation.PodValidationOptions{AllowNamespacedSysctlsForHostNetAndHostIPC: true, AllowMatchLabelKeysInPodTopologySpread: true, AllowMatchLabelKeysInPodTopologySpreadSelectorMerge: true, PodLevelResourcesEnabled: true, AllowInvalidPodDeletionCost: true, AllowSidecarResizePolicy: true}) {
		out = append(out, e.Error())
	}
	return out
}

// cluster holds the objects of a case as the API server would store them.
type cluster struct {
	objects            []runtime.Object
	nodes              []*v1.Node
	existing, incoming []*v1.Pod
	pdbs               []*policyv1.PodDisruptionBudget
	hasVolumes         bool
	warnings           []string
}

func readCluster(c *Case) (*cluster, error) {
	var warnings []string
	classes := map[string]schedulingv1.PriorityClass{}
	for k, v := range priorityOf {
		classes[k] = v
	}
	var objs []runtime.Object
	var pdbs []*policyv1.PodDisruptionBudget
	var nodes []*v1.Node
	var existing []*v1.Pod
	nsSeen := map[string]bool{}
	hasVolumes := false
	for _, raw := range c.Objects {
		o, err := decode(raw)
		if err != nil {
			return nil, fmt.Errorf("%s: %w in %s", c.Name, err, string(raw))
		}
		legacyscheme.Scheme.Default(o)
		m := o.(metav1.Object)
		switch t := o.(type) {
		case *v1.Node:
			var in api.Node
			fatal(legacyscheme.Scheme.Convert(t, &in, nil))
			for _, e := range validation.ValidateNode(&in) {
				warnings = append(warnings, "node "+t.Name+": "+e.Error())
			}
			nodes = append(nodes, t)
		case *v1.Pod:
			existing = append(existing, t)
			continue
		case *schedulingv1.PriorityClass:
			classes[t.Name] = *t
		case *v1.Namespace:
			nsSeen[t.Name] = true
			if t.Labels == nil {
				t.Labels = map[string]string{}
			}
			t.Labels["kubernetes.io/metadata.name"] = t.Name
		case *policyv1.PodDisruptionBudget:
			if t.Namespace == "" {
				t.Namespace = "default"
			}
			pdbs = append(pdbs, t)
		case *v1.PersistentVolumeClaim, *v1.PersistentVolume:
			hasVolumes = true
		}
		switch o.(type) {
		case *v1.Node, *v1.Namespace, *v1.PersistentVolume, *schedulingv1.PriorityClass:
		default:
			if m.GetNamespace() == "" && !strings.Contains(fmt.Sprintf("%T", o), "StorageClass") && !strings.Contains(fmt.Sprintf("%T", o), "CSI") && !strings.Contains(fmt.Sprintf("%T", o), "VolumeAttachment") {
				m.SetNamespace("default")
			}
		}
		if m.GetUID() == "" {
			m.SetUID(types.UID("uid-" + strings.ToLower(fmt.Sprintf("%T", o)) + "-" + m.GetName()))
		}
		objs = append(objs, o)
	}
	var incoming []*v1.Pod
	for _, raw := range c.Pods {
		o, err := decode(raw)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", c.Name, err)
		}
		incoming = append(incoming, o.(*v1.Pod))
	}
	for i, p := range append(append([]*v1.Pod{}, existing...), incoming...) {
		if err := admitPod(p, classes, i); err != nil {
			return nil, err
		}
		for _, e := range validatePod(p) {
			warnings = append(warnings, "pod "+p.Name+": "+e)
		}
		nsSeen[p.Namespace] = nsSeen[p.Namespace] || false
		objs = append(objs, p.DeepCopy())
	}
	for ns, have := range nsSeen {
		if !have {
			objs = append(objs, &v1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: ns, UID: types.UID("uid-ns-" + ns), Labels: map[string]string{"kubernetes.io/metadata.name": ns}}})
		}
	}
	sort.Slice(pdbs, func(i, j int) bool { return pdbs[i].Name < pdbs[j].Name })

	return &cluster{objs, nodes, existing, incoming, pdbs, hasVolumes, warnings}, nil
}
