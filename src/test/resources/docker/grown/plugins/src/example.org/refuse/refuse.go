// Package refuse is a plugin for Traefik that answers with a status of its own: to all clients, or to one address only.
package refuse

import (
	"context"
	"net/http"
	"strings"
)

type Config struct {
	Status int
	Only   string
}

func CreateConfig() *Config { return &Config{} }

func New(_ context.Context, next http.Handler, config *Config, _ string) (http.Handler, error) {
	return http.HandlerFunc(func(answer http.ResponseWriter, request *http.Request) {
		if config.Only != "" && !strings.HasPrefix(request.RemoteAddr, config.Only+":") {
			next.ServeHTTP(answer, request)
			return
		}
		http.Error(answer, "refused", config.Status)
	}), nil
}
