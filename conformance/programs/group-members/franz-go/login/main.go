// Runs the trials of src/security/reauthentication.ts with franz-go. Reads one trial per line, and
// prints its outcome.
package main

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/oauth"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		fmt.Println(trial(strings.Split(lines.Text(), "\t")))
	}
}

func trial(args []string) (outcome any) {
	defer func() {
		if failure := recover(); failure != nil {
			outcome = failure
		}
	}()
	ctx, name := context.Background(), args[0]
	count := must(strconv.Atoi(args[7]))
	producer := must(kgo.NewClient(options(args)...))
	defer producer.Close()
	check(producer.Ping(ctx))
	for sent := range count {
		time.Sleep(time.Duration(min(sent, 1)) * 100 * time.Millisecond)
		check(producer.ProduceSync(ctx, kgo.StringRecord("plain")).FirstErr())
	}
	client := must(kgo.NewClient(append(options(args), kgo.TransactionalID(name), kgo.ConsumerGroup(name),
		kgo.ConsumeTopics(name), kgo.FetchIsolationLevel(kgo.ReadCommitted()))...))
	defer client.Close()
	check(client.BeginTransaction())
	check(client.ProduceSync(ctx, kgo.StringRecord("last")).FirstErr())
	check(client.EndTransaction(ctx, kgo.TryCommit))
	for read := 0; read <= count; {
		fetches := client.PollFetches(ctx)
		check(fetches.Err())
		read += fetches.NumRecords()
	}
	return "ok"
}

func options(args []string) []kgo.Opt {
	config := &tls.Config{RootCAs: x509.NewCertPool()}
	config.RootCAs.AppendCertsFromPEM(must(os.ReadFile(args[5])))
	all := []kgo.Opt{kgo.SeedBrokers(args[1]), kgo.DefaultProduceTopic(args[0]), kgo.DialTLSConfig(config)}
	if args[2] == "SSL" {
		config.Certificates = []tls.Certificate{must(tls.LoadX509KeyPair(args[6], args[6]))}
		return all
	}
	user, secret := args[3], args[4]
	return append(all, kgo.SASL(map[string]sasl.Mechanism{
		"PLAIN":         plain.Auth{User: user, Pass: secret}.AsMechanism(),
		"SCRAM-SHA-256": scram.Auth{User: user, Pass: secret}.AsSha256Mechanism(),
		"SCRAM-SHA-512": scram.Auth{User: user, Pass: secret}.AsSha512Mechanism(),
		"OAUTHBEARER":   oauth.Auth{Token: secret}.AsMechanism(),
	}[args[2]]))
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
