package main

// The node's half of a CSI driver without disks. The steps of a case play attacher and resizer.

import (
	"context"
	"net"
	"os"
	"path/filepath"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc"
	registration "k8s.io/kubelet/pkg/apis/pluginregistration/v1"
)

// driverLabel names the driver of a machine. Without it, a machine has none.
const driverLabel = "fake/csi-driver"

type storageDriver struct {
	csi.UnimplementedNodeServer
	registration.UnimplementedRegistrationServer
	machine machine
}

func (d *storageDriver) GetInfo(context.Context, *registration.InfoRequest) (*registration.PluginInfo, error) {
	return &registration.PluginInfo{Type: registration.CSIPlugin, Name: d.machine.Labels[driverLabel], SupportedVersions: []string{"1.0.0"}}, nil
}

func (*storageDriver) NotifyRegistrationStatus(context.Context, *registration.RegistrationStatus) (*registration.RegistrationStatusResponse, error) {
	return &registration.RegistrationStatusResponse{}, nil
}

func (d *storageDriver) NodeGetInfo(context.Context, *csi.NodeGetInfoRequest) (*csi.NodeGetInfoResponse, error) {
	return &csi.NodeGetInfoResponse{NodeId: d.machine.Name}, nil
}

func (*storageDriver) NodeGetCapabilities(context.Context, *csi.NodeGetCapabilitiesRequest) (*csi.NodeGetCapabilitiesResponse, error) {
	expands := &csi.NodeServiceCapability_Rpc{Rpc: &csi.NodeServiceCapability_RPC{Type: csi.NodeServiceCapability_RPC_EXPAND_VOLUME}}
	return &csi.NodeGetCapabilitiesResponse{Capabilities: []*csi.NodeServiceCapability{{Type: expands}}}, nil
}

func (*storageDriver) NodePublishVolume(_ context.Context, r *csi.NodePublishVolumeRequest) (*csi.NodePublishVolumeResponse, error) {
	return &csi.NodePublishVolumeResponse{}, os.MkdirAll(r.TargetPath, 0o755)
}

// NodeUnpublishVolume leaves the empty folder, which the kubelet removes.
func (*storageDriver) NodeUnpublishVolume(context.Context, *csi.NodeUnpublishVolumeRequest) (*csi.NodeUnpublishVolumeResponse, error) {
	return &csi.NodeUnpublishVolumeResponse{}, nil
}

func (*storageDriver) NodeExpandVolume(_ context.Context, r *csi.NodeExpandVolumeRequest) (*csi.NodeExpandVolumeResponse, error) {
	return &csi.NodeExpandVolumeResponse{CapacityBytes: r.GetCapacityRange().GetRequiredBytes()}, nil
}

// serveDriver listens in the folder where the machine's kubelet looks for plugins.
func serveDriver(m machine) {
	if m.Labels[driverLabel] == "" {
		return
	}
	folder := filepath.Join(m.root, "plugins_registry")
	must(os.MkdirAll(folder, 0o755))
	listener, err := net.Listen("unix", filepath.Join(folder, "csi.sock"))
	must(err)
	server, driver := grpc.NewServer(), &storageDriver{machine: m}
	csi.RegisterNodeServer(server, driver)
	registration.RegisterRegistrationServer(server, driver)
	go server.Serve(listener)
}
