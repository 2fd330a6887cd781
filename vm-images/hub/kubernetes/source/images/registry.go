// Package images gives the cluster Docker's images without copying them.
//
// It is the only registry that the cluster's containerd asks. Before it answers with a manifest, it links the image's
// layers into containerd's snapshots. containerd fetches no layer whose snapshot exists, so a pull unpacks nothing.
package images

import (
	"context"
	"encoding/json"
	"errors"
	"log"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"sync"

	"github.com/opencontainers/go-digest"
	"github.com/opencontainers/image-spec/specs-go"
	oci "github.com/opencontainers/image-spec/specs-go/v1"
	"github.com/spf13/cobra"
)

func NewCommand() *cobra.Command {
	return &cobra.Command{
		Use:  "docker-images ADDRESS CONTAINERD_SOCKET",
		Args: cobra.ExactArgs(2),
		RunE: func(_ *cobra.Command, args []string) error {
			snapshots, err := openSnapshots(args[1])
			if err != nil {
				return err
			}
			return http.ListenAndServe(args[0], &registry{snapshots: snapshots})
		},
	}
}

type registry struct {
	snapshots *snapshots
	// Manifests and configurations by digest: containerd asks for them after it has resolved a tag.
	documents sync.Map
}

var route = regexp.MustCompile(`^/v2/(.+)/(?:manifests|blobs)/([^/]+)$`)

func (r *registry) ServeHTTP(w http.ResponseWriter, request *http.Request) {
	match := route.FindStringSubmatch(request.URL.Path)
	if match == nil {
		http.NotFound(w, request)
		return
	}
	name, reference := request.URL.Query().Get("ns")+"/"+match[1], match[2]
	document, err := r.document(request.Context(), name, reference)
	if err != nil {
		log.Printf("%s %s: %v", name, reference, err)
		status := http.StatusInternalServerError
		if errors.Is(err, errNoImage) {
			status = http.StatusNotFound
		}
		http.Error(w, err.Error(), status)
		return
	}
	w.Header().Set("Content-Type", oci.MediaTypeImageManifest)
	w.Header().Set("Content-Length", strconv.Itoa(len(document)))
	w.Header().Set("Docker-Content-Digest", digest.FromBytes(document).String())
	_, _ = w.Write(document)
}

func (r *registry) document(ctx context.Context, name, reference string) ([]byte, error) {
	if known, ok := r.documents.Load(digest.Digest(reference)); ok {
		return known.([]byte), nil
	}
	// The manifests here are not those of the image's registry, so no other digest can match.
	if strings.Contains(reference, ":") {
		return nil, errNoImage
	}
	image, err := dockerImage(ctx, name, reference)
	if err != nil {
		return nil, err
	}
	if err := r.snapshots.link(context.WithoutCancel(ctx), image.layers); err != nil {
		return nil, err
	}
	manifest := oci.Manifest{
		Versioned: specs.Versioned{SchemaVersion: 2},
		MediaType: oci.MediaTypeImageManifest,
		Config:    oci.Descriptor{MediaType: oci.MediaTypeImageConfig, Digest: r.keep(image.config), Size: int64(len(image.config))},
	}
	for _, layer := range image.layers {
		manifest.Layers = append(manifest.Layers, oci.Descriptor{MediaType: oci.MediaTypeImageLayer, Digest: layer.diffID, Size: layer.size})
	}
	document, err := json.Marshal(manifest)
	if err != nil {
		return nil, err
	}
	r.keep(document)
	return document, nil
}

func (r *registry) keep(document []byte) digest.Digest {
	key := digest.FromBytes(document)
	r.documents.Store(key, document)
	return key
}
