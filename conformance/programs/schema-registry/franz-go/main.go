// Calls the routes of franz-go's schema registry client against the registry at the given URL.
package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"reflect"

	"github.com/twmb/franz-go/pkg/sr"
)

func must[T any](value T, err error) T {
	equal(err, nil)
	return value
}

func equal[T any](actual, expected T) {
	if !reflect.DeepEqual(actual, expected) {
		panic(fmt.Sprintf("got %+v, expected %+v", actual, expected))
	}
}

func errorCode[T any](_ T, err error) int {
	var response *sr.ResponseError
	equal(errors.As(err, &response), true)
	return response.ErrorCode
}

func main() {
	ctx := context.Background()
	client := must(sr.NewClient(sr.URLs(os.Args[1]), sr.HTTPClient(&http.Client{})))
	equal(len(must(client.SupportedTypes(ctx))), 3)

	const subject = "shop/item.proto"
	item := sr.Schema{Type: sr.TypeProtobuf, Schema: `message Item { optional string sku = 1; }`}
	first := must(client.CreateSchema(ctx, subject, item))
	order := must(client.CreateSchema(ctx, "orders", sr.Schema{
		Type:       sr.TypeProtobuf,
		Schema:     `import "shop/item.proto"; message Order { repeated Item items = 1; }`,
		References: []sr.SchemaReference{{Name: subject, Subject: subject, Version: 1}},
	}))
	equal(must(client.Subjects(ctx)), []string{"orders", subject})
	equal(must(client.LookupSchema(ctx, subject, item)), first)
	equal(must(client.SchemaByVersion(ctx, "orders", -1)), order)
	equal(must(client.SchemaByID(ctx, order.ID)), order.Schema)
	equal(must(client.SchemaTextByID(ctx, first.ID)), first.Schema.Schema)
	equal(must(client.AllSchemas(ctx)), []sr.SubjectSchema{order, first})
	equal(must(client.SchemaReferences(ctx, subject, 1)), []sr.SubjectSchema{order})

	item.Schema = `message Item { optional double sku = 1; }`
	equal(must(client.CheckCompatibility(ctx, subject, -1, item)).Is, false)
	equal(errorCode(client.CreateSchema(ctx, subject, item)), 40901)
	equal(client.SetCompatibility(ctx, sr.SetCompatibility{Level: sr.CompatNone}, subject)[0].Err, nil)
	equal(client.Compatibility(ctx, subject)[0].Level, sr.CompatNone)
	equal(must(client.CreateSchema(ctx, subject, item)).Version, 2)
	equal(client.ResetCompatibility(ctx, subject)[0].Err, nil)

	equal(client.SetMode(ctx, sr.ModeImport, "imported")[0].Err, nil)
	equal(client.Mode(ctx, "imported")[0].Mode, sr.ModeImport)
	imported := sr.Schema{Schema: `"int"`}
	equal(must(client.CreateSchemaWithIDAndVersion(ctx, "imported", imported, 70, 7)).ID, 70)
	equal(client.ResetMode(ctx, "imported")[0].Err, nil)

	equal(errorCode(client.DeleteSubject(ctx, subject, sr.SoftDelete)), 42206)
	equal(client.DeleteSchema(ctx, "orders", 1, sr.SoftDelete), nil)
	equal(must(client.DeleteSubject(ctx, "orders", sr.HardDelete)), []int{1})
	equal(errorCode(client.SchemaByID(ctx, order.ID)), 40403)
}
