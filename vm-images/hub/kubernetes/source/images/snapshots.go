package images

import (
	"context"
	"fmt"
	"os/exec"
	"strings"
	"sync"

	api "github.com/containerd/containerd/api/services/snapshots/v1"
	"github.com/containerd/containerd/api/types"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
)

const snapshotter = "overlayfs"

// No image refers to a snapshot until the pull has ended, and containerd would collect it meanwhile.
var keepLabels = map[string]string{"containerd.io/gc.root": "docker"}

type snapshots struct {
	client api.SnapshotsClient
	// Two images may share a layer.
	linking sync.Mutex
}

func openSnapshots(socket string) (*snapshots, error) {
	connection, err := grpc.NewClient("unix://"+socket, grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		return nil, err
	}
	return &snapshots{client: api.NewSnapshotsClient(connection)}, nil
}

// link makes the snapshots that containerd lacks, out of hard links: they take no space, and survive `docker rmi`.
func (s *snapshots) link(ctx context.Context, layers []layer) error {
	s.linking.Lock()
	defer s.linking.Unlock()
	ctx = metadata.AppendToOutgoingContext(ctx, "containerd-namespace", "k8s.io")
	parent := ""
	for _, layer := range layers {
		name := layer.chainID.String()
		if _, err := s.client.Stat(ctx, &api.StatSnapshotRequest{Snapshotter: snapshotter, Key: name}); err != nil {
			if err := s.create(ctx, name, parent, layer.folder); err != nil {
				return err
			}
		}
		parent = name
	}
	return nil
}

func (s *snapshots) create(ctx context.Context, name, parent, folder string) error {
	key := "linking-" + name
	// What an interrupted attempt has left, if there was one.
	_, _ = s.client.Remove(ctx, &api.RemoveSnapshotRequest{Snapshotter: snapshotter, Key: key})
	prepared, err := s.client.Prepare(ctx, &api.PrepareSnapshotRequest{Snapshotter: snapshotter, Key: key, Parent: parent, Labels: keepLabels})
	if err != nil {
		return err
	}
	if output, err := exec.CommandContext(ctx, "cp", "-al", folder+"/.", upperFolder(prepared.Mounts[0])).CombinedOutput(); err != nil {
		return fmt.Errorf("linking %s: %w: %s", folder, err, output)
	}
	_, err = s.client.Commit(ctx, &api.CommitSnapshotRequest{Snapshotter: snapshotter, Name: name, Key: key, Labels: keepLabels})
	return err
}

// A first layer is a bind mount, any other an overlay.
func upperFolder(mount *types.Mount) string {
	for _, option := range mount.Options {
		if folder, ok := strings.CutPrefix(option, "upperdir="); ok {
			return folder
		}
	}
	return mount.Source
}
