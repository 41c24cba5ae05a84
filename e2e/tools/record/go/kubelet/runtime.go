package main

// The scripted container runtime: CRI on one socket for each node. It is a process of its own, so
// that containers go on running while their kubelet is stopped.

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"net"
	"net/http"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/status"
	cri "k8s.io/cri-api/pkg/apis/runtime/v1"
)

// control takes the request /reboot/NODE.
const control = "127.0.0.1:10300"

type runtime struct {
	cri.UnimplementedRuntimeServiceServer
	cri.UnimplementedImageServiceServer
	nodeIP string
	// subnet is the third number of its Pods' addresses.
	subnet int

	mu         sync.Mutex
	sandboxes  map[string]*sandbox
	containers map[string]*container
	images     map[string]bool
	addresses  int
	failures   map[string]int
}

func serveRuntimes(machines []machine) {
	for i, m := range machines {
		r := &runtime{
			nodeIP: m.IP, subnet: i,
			sandboxes: map[string]*sandbox{}, containers: map[string]*container{},
			images: map[string]bool{}, failures: map[string]int{},
		}
		for _, image := range m.Images {
			r.images[fullName(image)] = true
		}
		listener, err := net.Listen("unix", m.socket())
		must(err)
		server := grpc.NewServer()
		cri.RegisterRuntimeServiceServer(server, r)
		cri.RegisterImageServiceServer(server, r)
		go func() { must(server.Serve(listener)) }()
		http.HandleFunc("/reboot/"+m.Name, func(http.ResponseWriter, *http.Request) { r.reboot() })
	}
	must(http.ListenAndServe(control, nil))
}

// reboot kills all containers and stops all sandboxes.
func (r *runtime) reboot() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, s := range r.sandboxes {
		s.state = cri.PodSandboxState_SANDBOX_NOTREADY
	}
	for _, c := range r.containers {
		c.kill()
	}
}

func (*runtime) Version(context.Context, *cri.VersionRequest) (*cri.VersionResponse, error) {
	return &cri.VersionResponse{Version: "0.1.0", RuntimeName: "containerd", RuntimeVersion: "v2.1.4", RuntimeApiVersion: "v1"}, nil
}

func (*runtime) Status(context.Context, *cri.StatusRequest) (*cri.StatusResponse, error) {
	conditions := []*cri.RuntimeCondition{{Type: "RuntimeReady", Status: true}, {Type: "NetworkReady", Status: true}}
	return &cri.StatusResponse{
		Status:          &cri.RuntimeStatus{Conditions: conditions},
		RuntimeHandlers: []*cri.RuntimeHandler{{Name: "runc"}, {Name: ""}},
	}, nil
}

func (*runtime) UpdateRuntimeConfig(context.Context, *cri.UpdateRuntimeConfigRequest) (*cri.UpdateRuntimeConfigResponse, error) {
	return &cri.UpdateRuntimeConfigResponse{}, nil
}

func newID() string {
	id := make([]byte, 32)
	rand.Read(id)
	return hex.EncodeToString(id)
}

// take lets a call take its time, unless the kubelet gives up first.
func take(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return status.FromContextError(ctx.Err()).Err()
	case <-time.After(d):
		return nil
	}
}

func hasLabels(labels, selector map[string]string) bool {
	for key, value := range selector {
		if labels[key] != value {
			return false
		}
	}
	return true
}
