package main

// A machine's figures, in place of cAdvisor. A file "pressure" in the kubelet's folder that contains
// "memory" or "disk" leaves 40 Mi of memory, or 6 % of the disk.

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	infov1 "github.com/google/cadvisor/info/v1"
	infov2 "github.com/google/cadvisor/info/v2"
)

const diskBytes = 100 << 30

type figures struct {
	machine
	boot time.Time
}

func (f figures) lacks(what string) bool {
	text, _ := os.ReadFile(filepath.Join(f.root, "pressure"))
	return strings.Contains(string(text), what)
}

func (figures) Start() error { return nil }

func (f figures) ContainerInfoV2(string, infov2.RequestOptions) (map[string]infov2.ContainerInfo, error) {
	memory := uint64(f.Memory.Value())
	used := memory / 10
	if f.lacks("memory") {
		used = memory - 40<<20
	}
	return map[string]infov2.ContainerInfo{"/": {
		Spec: infov2.ContainerSpec{CreationTime: f.boot, HasCpu: true, HasMemory: true, Memory: infov2.MemorySpec{Limit: memory}},
		Stats: []*infov2.ContainerStats{{
			Timestamp: time.Now(),
			Cpu:       &infov1.CpuStats{Usage: infov1.CpuUsage{Total: uint64(time.Since(f.boot)) / 10}},
			CpuInst:   &infov2.CpuInstStats{Usage: infov2.CpuInstUsage{Total: 100000000}},
			Memory:    &infov1.MemoryStats{Usage: used + memory/40, WorkingSet: used, RSS: memory / 12},
		}},
	}}, nil
}

func (figures) GetRequestedContainersInfo(string, infov2.RequestOptions) (map[string]*infov1.ContainerInfo, error) {
	return map[string]*infov1.ContainerInfo{}, nil
}

func (f figures) MachineInfo() (*infov1.MachineInfo, error) {
	id := strings.Repeat(fmt.Sprintf("%02x", f.Name[len(f.Name)-1]), 16)
	return &infov1.MachineInfo{
		NumCores: int(f.CPU.Value()), MemoryCapacity: uint64(f.Memory.Value()),
		MachineID: id, SystemUUID: id, BootID: id,
	}, nil
}

func (figures) VersionInfo() (*infov1.VersionInfo, error) {
	return &infov1.VersionInfo{KernelVersion: "6.8.0-71-generic", ContainerOsVersion: "Ubuntu 24.04.3 LTS"}, nil
}

func (f figures) RootFsInfo() (infov2.FsInfo, error) {
	inodes, freeInodes, free := uint64(6000000), uint64(5400000), uint64(diskBytes/100*80)
	if f.lacks("disk") {
		free = diskBytes / 100 * 6
	}
	return infov2.FsInfo{
		Timestamp: time.Now(), Device: "/dev/vda1", Mountpoint: "/",
		Capacity: diskBytes, Available: free, Usage: diskBytes - free, Inodes: &inodes, InodesFree: &freeInodes,
	}, nil
}

func (f figures) ImagesFsInfo(context.Context) (infov2.FsInfo, error)    { return f.RootFsInfo() }
func (f figures) ContainerFsInfo(context.Context) (infov2.FsInfo, error) { return f.RootFsInfo() }
func (f figures) GetDirFsInfo(string) (infov2.FsInfo, error)             { return f.RootFsInfo() }
