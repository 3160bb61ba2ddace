// go-redis with its default settings. sidebyside/failoverlibraries.py describes the arguments and the lines.
package main

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"strings"

	"github.com/redis/go-redis/v9"
)

func connect(master string, addresses []string) *redis.Client {
	if master == "-" {
		return redis.NewClient(&redis.Options{Addr: addresses[0]})
	}
	return redis.NewFailoverClient(&redis.FailoverOptions{MasterName: master, SentinelAddrs: addresses})
}

func main() {
	client := connect(os.Args[1], os.Args[2:])
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		key, value, _ := strings.Cut(lines.Text(), " ")
		if err := client.RPush(context.Background(), key, value).Err(); err != nil {
			fmt.Printf("%q\n", err)
		} else {
			fmt.Println("ok")
		}
	}
}
