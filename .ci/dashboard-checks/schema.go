// Checks dashboards against Grafana's schema. It prints one line for each file, and exits with 1 if a file does not fit.
package main

import (
	"fmt"
	"os"

	"github.com/grafana/grafana-foundation-sdk/go/cog/plugins"
	"github.com/grafana/grafana-foundation-sdk/go/dashboard"
)

// Without a finding the SDK may return an empty list of errors, which is not nil.
func isError(err error) bool {
	return err != nil && err.Error() != ""
}

func check(file string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	var board dashboard.Dashboard
	if err := board.UnmarshalJSONStrict(text); isError(err) {
		return err
	}
	return board.Validate()
}

func main() {
	// Without the plugins, the options of panels and queries would go unchecked.
	plugins.RegisterDefaultPlugins()
	code := 0
	for _, file := range os.Args[1:] {
		if err := check(file); isError(err) {
			fmt.Printf("%s does not fit Grafana's schema: %v\n", file, err)
			code = 1
		} else {
			fmt.Printf("%s fits Grafana's schema\n", file)
		}
	}
	os.Exit(code)
}
