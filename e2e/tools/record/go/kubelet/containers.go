package main

// The CRI calls for containers. The texts of errors are containerd's.

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	cri "k8s.io/cri-api/pkg/apis/runtime/v1"
)

const (
	running = cri.ContainerState_CONTAINER_RUNNING
	// containerBytes is the memory that every container uses.
	containerBytes = 8 << 20
	startFailed    = "failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: " +
		"unable to start container process: error during container init: "
)

func (r *runtime) find(id string) (*container, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if c := r.containers[id]; c != nil {
		return c, nil
	}
	return nil, status.Errorf(codes.NotFound, "an error occurred when try to find container %q: not found", id)
}

func (r *runtime) isRunning(c *container) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return c.state == running
}

func (r *runtime) killAndWait(c *container) {
	if r.isRunning(c) {
		c.kill()
		<-c.ended
	}
}

func (r *runtime) CreateContainer(_ context.Context, q *cri.CreateContainerRequest) (*cri.CreateContainerResponse, error) {
	time.Sleep(40 * time.Millisecond)
	r.mu.Lock()
	defer r.mu.Unlock()
	s, own := r.sandboxes[q.PodSandboxId], q.Config.Metadata
	if s == nil {
		return nil, status.Errorf(codes.NotFound, "failed to find sandbox id %q: not found", q.PodSandboxId)
	}
	for _, c := range r.containers {
		if other := c.config.Metadata; c.sandbox == s && other.Name == own.Name && other.Attempt == own.Attempt {
			return nil, status.Errorf(codes.Unknown, "failed to reserve container name %q: name is reserved for %q", own.Name, c.id)
		}
	}
	c := newContainer(s, q.Config, q.SandboxConfig.Annotations)
	if err := os.MkdirAll(filepath.Dir(c.logPath), 0o755); err != nil {
		return nil, err
	}
	r.containers[c.id] = c
	return &cri.CreateContainerResponse{ContainerId: c.id}, os.WriteFile(c.logPath, nil, 0o644)
}

func (r *runtime) StartContainer(ctx context.Context, q *cri.StartContainerRequest) (*cri.StartContainerResponse, error) {
	c, err := r.find(q.ContainerId)
	if err != nil {
		return nil, err
	}
	script := settingsOf(c.annotation("start"))
	if err := take(ctx, script.duration("delay", 60*time.Millisecond)); err != nil {
		return nil, err
	}
	failure := script["fail"]
	if failure == "" && c.annotation("run") == "" {
		failure = missing(c.argv()[0])
	}
	if failure != "" {
		r.end(c, exit{128, "StartError", startFailed + failure})
		return nil, status.Error(codes.Unknown, startFailed+failure)
	}
	r.mu.Lock()
	c.state, c.started = running, time.Now().UnixNano()
	r.mu.Unlock()
	closePorts := c.listen(r.nodeIP)
	go func() {
		exit := c.run()
		closePorts()
		r.end(c, exit)
	}()
	return &cri.StartContainerResponse{}, nil
}

func (r *runtime) end(c *container, e exit) {
	r.mu.Lock()
	defer r.mu.Unlock()
	c.state, c.finished, c.exit = cri.ContainerState_CONTAINER_EXITED, time.Now().UnixNano(), e
	close(c.ended)
}

func (r *runtime) StopContainer(ctx context.Context, q *cri.StopContainerRequest) (*cri.StopContainerResponse, error) {
	c, err := r.find(q.ContainerId)
	if err != nil || !r.isRunning(c) {
		return &cri.StopContainerResponse{}, nil
	}
	if q.Timeout > 0 {
		c.terminate()
		select {
		case <-c.ended:
		case <-time.After(time.Duration(q.Timeout) * time.Second):
		case <-ctx.Done():
			return nil, status.FromContextError(ctx.Err()).Err()
		}
	}
	r.killAndWait(c)
	return &cri.StopContainerResponse{}, nil
}

func (r *runtime) RemoveContainer(_ context.Context, q *cri.RemoveContainerRequest) (*cri.RemoveContainerResponse, error) {
	if c, err := r.find(q.ContainerId); err == nil {
		r.killAndWait(c)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.containers, q.ContainerId)
	return &cri.RemoveContainerResponse{}, nil
}

func (c *container) passes(f *cri.ContainerFilter) bool {
	return (f.GetId() == "" || f.Id == c.id) &&
		(f.GetPodSandboxId() == "" || f.PodSandboxId == c.sandbox.id) &&
		(f.GetState() == nil || f.State.State == c.state) &&
		hasLabels(c.config.Labels, f.GetLabelSelector())
}

func (r *runtime) ListContainers(_ context.Context, q *cri.ListContainersRequest) (*cri.ListContainersResponse, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	var items []*cri.Container
	for _, c := range r.containers {
		if c.passes(q.Filter) {
			items = append(items, &cri.Container{
				Id: c.id, PodSandboxId: c.sandbox.id, Metadata: c.config.Metadata, State: c.state, CreatedAt: c.created,
				Image: c.config.Image, ImageRef: digest(c.image), ImageId: digest(c.image),
				Labels: c.config.Labels, Annotations: c.config.Annotations,
			})
		}
	}
	return &cri.ListContainersResponse{Containers: items}, nil
}

func (r *runtime) ContainerStatus(_ context.Context, q *cri.ContainerStatusRequest) (*cri.ContainerStatusResponse, error) {
	c, err := r.find(q.ContainerId)
	if err != nil {
		return nil, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return &cri.ContainerStatusResponse{Status: &cri.ContainerStatus{
		Id: c.id, Metadata: c.config.Metadata, State: c.state,
		CreatedAt: c.created, StartedAt: c.started, FinishedAt: c.finished,
		ExitCode: int32(c.exit.code), Reason: c.exit.reason, Message: c.exit.message,
		Image: &cri.ImageSpec{Image: c.image}, ImageRef: repoDigest(c.image), ImageId: digest(c.image),
		Labels: c.config.Labels, Annotations: c.config.Annotations, Mounts: c.config.Mounts,
		LogPath: c.logPath, StopSignal: c.config.StopSignal, Resources: &cri.ContainerResources{Linux: c.resources},
	}}, nil
}

func (r *runtime) UpdateContainerResources(_ context.Context, q *cri.UpdateContainerResourcesRequest) (*cri.UpdateContainerResourcesResponse, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if c := r.containers[q.ContainerId]; c != nil && q.Linux != nil {
		c.resources = q.Linux
	}
	return &cri.UpdateContainerResourcesResponse{}, nil
}

func (r *runtime) ListContainerStats(context.Context, *cri.ListContainerStatsRequest) (*cri.ListContainerStatsResponse, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	now := time.Now().UnixNano()
	value := func(n uint64) *cri.UInt64Value { return &cri.UInt64Value{Value: n} }
	var stats []*cri.ContainerStats
	for _, c := range r.containers {
		if c.state == running {
			stats = append(stats, &cri.ContainerStats{
				Attributes:    &cri.ContainerAttributes{Id: c.id, Metadata: c.config.Metadata, Labels: c.config.Labels, Annotations: c.config.Annotations},
				Cpu:           &cri.CpuUsage{Timestamp: now, UsageCoreNanoSeconds: value(uint64(now-c.started) / 500)},
				Memory:        &cri.MemoryUsage{Timestamp: now, WorkingSetBytes: value(containerBytes), UsageBytes: value(9 << 20), RssBytes: value(7 << 20)},
				WritableLayer: diskUsage(4096, 10),
			})
		}
	}
	return &cri.ListContainerStatsResponse{Stats: stats}, nil
}

func (r *runtime) ExecSync(_ context.Context, q *cri.ExecSyncRequest) (*cri.ExecSyncResponse, error) {
	const failed = "failed to exec in container: "
	c, err := r.find(q.ContainerId)
	if err != nil || !r.isRunning(c) {
		return nil, status.Errorf(codes.Unknown, failed+"container is in %v state", cri.ContainerState_CONTAINER_EXITED)
	}
	schedule := c.annotation("exec")
	if failure := missing(q.Cmd[0]); failure != "" && schedule == "" {
		return nil, status.Errorf(codes.Unknown,
			failed+"failed to start exec %q: OCI runtime exec failed: exec failed: unable to start container process: %s", newID(), failure)
	}
	var stdout, stderr strings.Builder
	p := newProcess(c, func(stream, line string) {
		map[string]*strings.Builder{"stdout": &stdout, "stderr": &stderr}[stream].WriteString(line + "\n")
	})
	defer p.kill()
	result := make(chan int, 1)
	go func() {
		if schedule == "" {
			result <- p.exec(q.Cmd)
			return
		}
		code, delay := phaseOf(schedule, c.age())
		time.Sleep(delay)
		result <- code
	}()
	var late <-chan time.Time
	timeout := time.Duration(q.Timeout) * time.Second
	if timeout > 0 {
		late = time.After(timeout)
	}
	select {
	case code := <-result:
		return &cri.ExecSyncResponse{ExitCode: int32(code), Stdout: []byte(stdout.String()), Stderr: []byte(stderr.String())}, nil
	case <-late:
		return nil, status.Errorf(codes.DeadlineExceeded, failed+"timeout %v exceeded: context deadline exceeded", timeout)
	case <-c.ended:
		return &cri.ExecSyncResponse{ExitCode: killed}, nil
	}
}
