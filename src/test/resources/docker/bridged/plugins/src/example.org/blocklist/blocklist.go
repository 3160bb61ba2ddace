// Package blocklist is a plugin for Traefik that refuses the connections of one address. It reads no header.
package blocklist

import (
	"context"
	"net/http"
	"strings"
)

type Config struct {
	Address string
}

func CreateConfig() *Config { return &Config{} }

func New(_ context.Context, next http.Handler, config *Config, _ string) (http.Handler, error) {
	return http.HandlerFunc(func(answer http.ResponseWriter, request *http.Request) {
		if strings.HasPrefix(request.RemoteAddr, config.Address+":") {
			http.Error(answer, "banned", http.StatusForbidden)
			return
		}
		next.ServeHTTP(answer, request)
	}), nil
}
