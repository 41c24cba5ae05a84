package main

// The CRI calls for sandboxes.

import (
	"context"
	"fmt"
	"sort"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	cri "k8s.io/cri-api/pkg/apis/runtime/v1"
)

type sandbox struct {
	id      string
	config  *cri.PodSandboxConfig
	state   cri.PodSandboxState
	created int64
	// ip is empty in the node's network.
	ip string
}

func (s *sandbox) namespaces() *cri.NamespaceOption {
	return s.config.GetLinux().GetSecurityContext().GetNamespaceOptions()
}

func (r *runtime) RunPodSandbox(ctx context.Context, q *cri.RunPodSandboxRequest) (*cri.RunPodSandboxResponse, error) {
	script := settingsOf(q.Config.Annotations["fake/sandbox"])
	if r.fails("sandbox "+q.Config.Metadata.Uid, script) {
		return nil, status.Error(codes.Unknown, script["fail"])
	}
	if err := take(ctx, script.duration("delay", 200*time.Millisecond)); err != nil {
		return nil, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	s := &sandbox{id: newID(), config: q.Config, state: cri.PodSandboxState_SANDBOX_READY, created: time.Now().UnixNano()}
	if s.namespaces().GetNetwork() != cri.NamespaceMode_NODE {
		s.ip = fmt.Sprintf("10.244.%d.%d", r.subnet, r.addresses%253+2)
		r.addresses++
	}
	r.sandboxes[s.id] = s
	return &cri.RunPodSandboxResponse{PodSandboxId: s.id}, nil
}

// stopSandbox returns the sandbox's containers once they have ended.
func (r *runtime) stopSandbox(id string) (own []*container) {
	r.mu.Lock()
	if s := r.sandboxes[id]; s != nil {
		s.state = cri.PodSandboxState_SANDBOX_NOTREADY
	}
	for _, c := range r.containers {
		if c.sandbox.id == id {
			own = append(own, c)
		}
	}
	r.mu.Unlock()
	for _, c := range own {
		r.killAndWait(c)
	}
	return own
}

func (r *runtime) StopPodSandbox(_ context.Context, q *cri.StopPodSandboxRequest) (*cri.StopPodSandboxResponse, error) {
	r.stopSandbox(q.PodSandboxId)
	return &cri.StopPodSandboxResponse{}, nil
}

func (r *runtime) RemovePodSandbox(_ context.Context, q *cri.RemovePodSandboxRequest) (*cri.RemovePodSandboxResponse, error) {
	own := r.stopSandbox(q.PodSandboxId)
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.sandboxes, q.PodSandboxId)
	for _, c := range own {
		delete(r.containers, c.id)
	}
	return &cri.RemovePodSandboxResponse{}, nil
}

func (r *runtime) PodSandboxStatus(_ context.Context, q *cri.PodSandboxStatusRequest) (*cri.PodSandboxStatusResponse, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.sandboxes[q.PodSandboxId]
	if s == nil {
		return nil, status.Error(codes.NotFound, "an error occurred when try to find sandbox: not found")
	}
	return &cri.PodSandboxStatusResponse{Status: &cri.PodSandboxStatus{
		Id: s.id, Metadata: s.config.Metadata, State: s.state, CreatedAt: s.created,
		Labels: s.config.Labels, Annotations: s.config.Annotations,
		Network: &cri.PodSandboxNetworkStatus{Ip: s.ip},
		Linux:   &cri.LinuxPodSandboxStatus{Namespaces: &cri.Namespace{Options: s.namespaces()}},
	}}, nil
}

func (s *sandbox) passes(f *cri.PodSandboxFilter) bool {
	return (f.GetId() == "" || f.Id == s.id) &&
		(f.GetState() == nil || f.State.State == s.state) &&
		hasLabels(s.config.Labels, f.GetLabelSelector())
}

func (r *runtime) ListPodSandbox(_ context.Context, q *cri.ListPodSandboxRequest) (*cri.ListPodSandboxResponse, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	var items []*cri.PodSandbox
	for _, s := range r.sandboxes {
		if s.passes(q.Filter) {
			items = append(items, &cri.PodSandbox{
				Id: s.id, Metadata: s.config.Metadata, State: s.state, CreatedAt: s.created,
				Labels: s.config.Labels, Annotations: s.config.Annotations,
			})
		}
	}
	sort.Slice(items, func(i, j int) bool { return items[i].CreatedAt > items[j].CreatedAt })
	return &cri.ListPodSandboxResponse{Items: items}, nil
}

func (*runtime) UpdatePodSandboxResources(context.Context, *cri.UpdatePodSandboxResourcesRequest) (*cri.UpdatePodSandboxResourcesResponse, error) {
	return &cri.UpdatePodSandboxResourcesResponse{}, nil
}
